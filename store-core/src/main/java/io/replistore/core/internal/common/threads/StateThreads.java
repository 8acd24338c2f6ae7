package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;

/**
 * The executors that a member provides to its state. Application code runs only on {@code recipes},
 * {@code listeners} and {@code listenersBehind}, which it may block.
 *
 * @param dispatcher delivers to the library's own watchers
 * @param background lists the ranges of views, and reads the history for the library's watchers
 *     that are far behind
 * @param compaction removes compacted versions, which may take very long
 * @param recipes calls the listeners of views, configurations, elections and other recipes
 * @param listeners calls the listeners of watches and topics
 * @param listenersBehind reads the history for watchers that are far behind, and calls them
 * @param relays delivers to the watchers of the gateway
 * @param relaysBehind does that for those that are far behind
 */
public record StateThreads(
    Dispatcher dispatcher,
    Executor background,
    Executor compaction,
    Executor recipes,
    Executor listeners,
    Executor listenersBehind,
    Executor relays,
    Executor relaysBehind) {
  /** Uses one dispatcher for all delivery and one executor for all long-running work. */
  public StateThreads(Dispatcher dispatcher, Executor background) {
    this(
        dispatcher,
        background,
        background,
        dispatcher,
        dispatcher,
        dispatcher,
        dispatcher,
        dispatcher);
  }

  public WatchThreads ofWatchers() {
    boolean hasThreads = dispatcher.hasThreads();
    return new WatchThreads(
        dispatcher,
        hasThreads ? background : dispatcher,
        listeners,
        listenersBehind,
        relays,
        relaysBehind,
        !hasThreads);
  }

  /** Runs {@code task}, which calls the listener of a recipe. The caller must not hold a lock. */
  public void callListener(Runnable task) {
    recipes.execute(task);
    dispatcher.settle();
  }

  /** Runs {@code task}, which calls the listener of a topic. The caller must not hold a lock. */
  public void callSubscriber(Runnable task) {
    listeners.execute(task);
    dispatcher.settle();
  }

  /** Runs {@code task} of the library, which never blocks. The caller must not hold a lock. */
  public void dispatch(Runnable task) {
    dispatcher.execute(task);
    dispatcher.settle();
  }
}
