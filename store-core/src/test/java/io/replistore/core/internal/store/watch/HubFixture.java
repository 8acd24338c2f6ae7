package io.replistore.core.internal.store.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.WatchThreads;
import io.replistore.core.internal.store.watch.FakeEventHistory.Change;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.util.List;
import java.util.concurrent.Executor;

/** A hub over a history, on one thread: nothing is delivered before {@link #run}. */
final class HubFixture {
  final FakeEventHistory history = new FakeEventHistory();
  final LaterExecutor executor = new LaterExecutor();
  final ManualTicker ticker = new ManualTicker();
  final WatchHub hub;

  HubFixture() {
    this(100);
  }

  HubFixture(int backlogEventsMax) {
    this(backlogEventsMax, 64L << 20);
  }

  /** {@code waitingBytesMax} is for all watchers together. */
  HubFixture(int backlogEventsMax, long waitingBytesMax) {
    hub = hub(history, executor, ticker, backlogEventsMax, waitingBytesMax);
  }

  /** A hub that runs all its watchers on {@code executor}. */
  static WatchHub hub(
      EventHistory history, Executor executor, Ticker ticker, int backlogEventsMax) {
    return hub(history, executor, ticker, backlogEventsMax, 64L << 20);
  }

  static WatchHub hub(
      EventHistory history,
      Executor executor,
      Ticker ticker,
      int backlogEventsMax,
      long waitingBytesMax) {
    return new WatchHub(
        history,
        new WatchThreads(executor, executor, executor, executor, executor, executor, true),
        ticker,
        backlogEventsMax,
        Integer.MAX_VALUE,
        waitingBytesMax);
  }

  static WatchOptions from(long revision) {
    return WatchOptions.DEFAULT.from(Revision.of(revision));
  }

  Watcher watch(KeyRange range, WatchListener listener) {
    return hub.register(range, WatchOptions.DEFAULT, listener);
  }

  Watcher watchAll(WatchOptions options, WatchListener listener) {
    return hub.register(KeyRange.all(), options, listener);
  }

  /** One commit of one revision; returns the revision. */
  long put(String key, String value) {
    return commit(FakeEventHistory.put(key, value));
  }

  long delete(String key) {
    return commit(FakeEventHistory.delete(key));
  }

  /** One commit of one revision; returns the revision. */
  long commit(Change... changes) {
    boolean wanted = hub.wantsEvents();
    boolean previous = hub.wantsPrevious();
    List<Event> events = history.append(changes);
    publish(wanted, previous, events);
    return history.currentRevision();
  }

  /**
   * Publishes a commit like an apply thread that queried the hub before it collected the events.
   */
  void publish(boolean wanted, boolean previous, List<Event> events) {
    List<Event> collected =
        previous ? events : events.stream().map(EventFilter::withoutPrevious).toList();
    hub.onCommit(history.currentRevision(), wanted ? collected : List.of());
  }

  /** Delivers everything. */
  void run() {
    executor.runAll();
  }
}
