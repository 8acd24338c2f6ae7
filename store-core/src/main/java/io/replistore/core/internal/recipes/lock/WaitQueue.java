package io.replistore.core.internal.recipes.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.KeyRange;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.recipes.lock.Waiters.Waiter;
import io.replistore.core.internal.recipes.runtime.ListWatch;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.Ticker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies this process's waiters when their turn comes. However many wait, the keys are read once
 * and then followed by one watcher, and a change wakes only the waiters whose turn it is. The queue
 * ends when it has no waiters, or on a failure or compaction: each waiter then retries by itself.
 *
 * <p>No lock is held while anything else is called.
 */
final class WaitQueue implements ListWatch.Handler {
  private final RecipeStore store;
  private final Predecessors predecessors;
  private final Consumer<WaitQueue> onEnd;
  private final ListWatch listWatch;

  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Waiters waiters;

  @GuardedBy("lock")
  private boolean isReading;

  @GuardedBy("lock")
  private boolean isRead;

  @GuardedBy("lock")
  private boolean isWatching;

  @GuardedBy("lock")
  private boolean ended;

  /** The queues of a store, one per key range. Scopes with the same keys are equal. */
  private static final class All {
    /** The key is no record, because the JDK retains a class of the last record that it hashed. */
    private final Map<Map.Entry<RecipeStore, KeyRange>, WaitQueue> queues =
        new ConcurrentHashMap<>();
  }

  private WaitQueue(
      RecipeStore store, Predecessors predecessors, Ticker ticker, Consumer<WaitQueue> onEnd) {
    this.store = store;
    this.predecessors = predecessors;
    this.onEnd = onEnd;
    this.waiters = new Waiters(predecessors);
    this.listWatch = new ListWatch(store::watch, predecessors.range(), ticker, this);
  }

  /**
   * Makes {@code waiter} wait for its predecessors in {@code store}. The waiter may be called
   * before this returns. Returns the queue to {@link #leave} if it gives up.
   *
   * @param isImpatient whether to notify it if it has to wait
   */
  static WaitQueue join(
      SessionRegistry context, RecipeStore store, Waiter waiter, boolean isImpatient) {
    var queues = context.common(All.class, All::new).queues;
    var key = Map.entry(store, waiter.predecessors().range());
    Ticker ticker = context.context().ticker();
    while (true) {
      WaitQueue queue =
          queues.computeIfAbsent(
              key,
              absent ->
                  new WaitQueue(
                      store, waiter.predecessors(), ticker, ended -> queues.remove(key, ended)));
      if (queue.join(waiter, isImpatient)) {
        return queue;
      }
      queues.remove(key, queue);
    }
  }

  /** False if the queue has ended. */
  private boolean join(Waiter waiter, boolean isImpatient) {
    boolean isFirst;
    boolean isWatched;
    synchronized (lock) {
      if (ended) {
        return false;
      }
      isFirst = !isReading;
      isReading = true;
      isWatched = isWatching;
      waiters.add(waiter, isImpatient);
    }
    if (isWatched) {
      waiter.onWatched();
    }
    if (isFirst) {
      listWatch.start();
    } else {
      resume();
    }
    return true;
  }

  /** From now on, notifies {@code waiter} if it has to wait. */
  void expedite(Waiter waiter) {
    synchronized (lock) {
      waiters.expedite(waiter);
    }
    resume();
  }

  /** Does nothing if {@code waiter} is no longer waiting. */
  void leave(Waiter waiter) {
    boolean isLast;
    synchronized (lock) {
      isLast = waiters.remove(waiter);
    }
    if (isLast) {
      resume();
    }
  }

  /** Reads the keys locally. This member's state is at least as new as what the waiters saw. */
  @Override
  public CompletableFuture<WatchOptions> list() {
    return store
        .async()
        .kv()
        .range(predecessors.range(), o -> predecessors.read(o).serializable())
        .thenApply(this::onListed);
  }

  private WatchOptions onListed(RangeResult keys) {
    synchronized (lock) {
      waiters.reset(keys.keyValues(), keys.revision());
      isRead = true;
    }
    resume(); // before the watch, which may be rejected: some waiters only need the current state
    return WatchOptions.DEFAULT.from(keys.revision().next());
  }

  @Override
  public void onWatching() {
    List<Waiter> watched;
    synchronized (lock) {
      isWatching = true;
      watched = ended ? List.of() : waiters.all();
    }
    watched.forEach(Waiter::onWatched);
  }

  @Override
  public boolean onFailure(StoreException failure) {
    end(failure);
    return false;
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    synchronized (lock) {
      waiters.apply(signal.events(), signal.revision());
    }
    resume();
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    end(null);
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    Throwable cause = signal.cause();
    end(cause == null ? null : RequestFailures.asStoreException(cause));
  }

  /** Notifies the affected waiters, and ends the queue if none is left. */
  private void resume() {
    List<Runnable> notifications;
    boolean isOver;
    synchronized (lock) {
      if (!isRead || ended) {
        return;
      }
      notifications = waiters.notifications();
      isOver = waiters.isEmpty();
      ended = isOver;
    }
    if (isOver) {
      close();
    }
    notifications.forEach(Runnable::run);
  }

  private void end(@Nullable StoreException cause) {
    List<Waiter> left;
    synchronized (lock) {
      if (ended) {
        return;
      }
      ended = true;
      left = waiters.all();
    }
    close();
    left.forEach(waiter -> waiter.onUnknown(cause));
  }

  private void close() {
    onEnd.accept(this);
    listWatch.close();
  }
}
