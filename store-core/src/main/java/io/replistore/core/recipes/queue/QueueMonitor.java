package io.replistore.core.recipes.queue;

import io.replistore.api.Revision;
import io.replistore.core.recipes.request.BlockingWaits;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This process's state of a queue, and the threads that wait for it to change. A change wakes only
 * the affected threads.
 */
final class QueueMonitor {
  private static final long BRIEF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final ReentrantLock lock = new ReentrantLock();
  // The lock guards all state. Callers hold it in lambdas, which @GuardedBy cannot follow.
  private final QueueIndex index;
  private final HeldClaims held;
  private final ItemAssigner assigner;

  /** The conditions of all waiting threads. */
  private final Set<Condition> sleeping = new HashSet<>();

  /** The threads waiting for the index to reach a revision. */
  private final PriorityQueue<Awaited> awaited =
      new PriorityQueue<>(Comparator.comparing(Awaited::revision));

  private final Runnable onUnused;

  private record Awaited(Revision revision, Condition news) {}

  /**
   * Creates an empty monitor for the queue in {@code storage}.
   *
   * @param onUnused called without the lock when it may no longer be {@link #isInUse in use}
   */
  QueueMonitor(QueueStorage storage, Runnable onUnused) {
    this.onUnused = onUnused;
    this.index = storage.newIndex();
    this.held = new HeldClaims(storage.keys(), index);
    this.assigner =
        new ItemAssigner(
            index, new Isolation(index, held), storage.ticker(), () -> change(List::of));
  }

  /** Requires the lock, as do {@link #held} and {@link #assigner}. */
  QueueIndex index() {
    return index;
  }

  HeldClaims held() {
    return held;
  }

  ItemAssigner assigner() {
    return assigner;
  }

  /** Whether an item is claimed, or about to be. Called with the lock. */
  boolean isInUse() {
    return !held.isEmpty() || index.hasReserved();
  }

  Condition newCondition() {
    return lock.newCondition();
  }

  /** Runs {@code action} under the lock. */
  void run(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** Evaluates {@code check} under the lock. */
  <T> T get(Supplier<T> check) {
    lock.lock();
    try {
      return check.get();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Applies a change, wakes the affected threads, and runs the returned actions after unlocking.
   */
  void change(Supplier<List<Runnable>> change) {
    List<Runnable> then =
        get(
            () -> {
              List<Runnable> gone = change.get();
              wakeAwaited();
              assigner.match();
              if (index.isUsedUp()) {
                wakeAll(); // one of the waiting threads lists the next items
              }
              return gone;
            });
    then.forEach(Runnable::run);
  }

  private void wakeAwaited() {
    for (Awaited first = awaited.peek();
        first != null && !first.revision.isAfter(index.revision());
        first = awaited.peek()) {
      awaited.remove();
      first.news.signal();
    }
  }

  /** An item is held with {@code claim}, until that is {@link #forget forgotten}. */
  void hold(StoreClaim claim) {
    change(() -> held.add(claim));
  }

  void forget(StoreClaim claim) {
    run(
        () -> {
          held.remove(claim);
          assigner.onClaimEnded();
        });
    onUnused.run();
  }

  /** Ends the reservation of an item whose state in the store is known as of {@code known}. */
  void release(String mark, Revision known) {
    change(
        () -> {
          index.release(mark, known);
          return List.of();
        });
    onUnused.run();
  }

  /** Calls {@code check} now and on each signal of {@code news}, until it returns non-null. */
  <T> T await(Condition news, Supplier<@Nullable T> check) {
    BlockingWaits.lock(lock);
    try {
      while (true) {
        T found = check.get();
        if (found != null) {
          return found;
        }
        sleeping.add(news);
        news.await();
      }
    } catch (InterruptedException e) {
      throw BlockingWaits.interrupted(e);
    } finally {
      sleeping.remove(news);
      lock.unlock();
    }
  }

  /** Waits until the index has reached {@code revision}, unless its watcher lags. */
  void awaitBriefly(Revision revision) {
    Condition news = newCondition();
    lock.lock();
    try {
      for (long left = BRIEF_NANOS; left > 0 && index.revision().isBefore(revision); ) {
        wakeAt(revision, news);
        left = news.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  /** Signals {@code news} once, when the index reaches {@code revision}. */
  void wakeAt(Revision revision, Condition news) {
    awaited.add(new Awaited(revision, news));
  }

  /** Wakes all waiting threads. Called with the lock held. */
  void wakeAll() {
    sleeping.forEach(Condition::signal);
  }

  /** Releases the caller's lock while {@code action} runs. */
  <T> T withoutLock(Supplier<T> action) {
    lock.unlock();
    try {
      return action.get();
    } finally {
      lock.lock();
    }
  }
}
