package io.replistore.core.internal.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Counts one bounded queue for all producers of this process, and keeps the latest count. Counting
 * reads every item's key, so concurrent callers share it. Thread-safe.
 */
final class QueueCounter {
  /** Forgetting a queue only costs another count. */
  private static final int QUEUES_MAX = 1_024;

  private final RecipeStore store;
  private final QueueKeys keys;
  private final ReentrantLock lock = new ReentrantLock();

  /** How many counts have begun. Written with the lock held. */
  private volatile long begun;

  /** The last count that has ended. Written with the lock held. */
  private volatile Attempt last = new Attempt(0, null, null);

  private record Attempt(
      long number, @Nullable QueueCount count, @Nullable StoreException failure) {}

  /** The recently used counters of a store. Scopes with the same keys are equal. */
  private static final class All {
    @GuardedBy("this")
    private final Map<Map.Entry<RecipeStore, Bytes>, QueueCounter> counters =
        new LinkedHashMap<>(16, 0.75f, true);

    synchronized QueueCounter of(RecipeStore store, QueueKeys keys) {
      var key = Map.entry(store, keys.added());
      QueueCounter counter = counters.computeIfAbsent(key, absent -> new QueueCounter(store, keys));
      if (counters.size() > QUEUES_MAX) {
        counters.remove(counters.keySet().iterator().next());
      }
      return counter;
    }
  }

  private QueueCounter(RecipeStore store, QueueKeys keys) {
    this.store = store;
    this.keys = keys;
  }

  static QueueCounter of(QueueStorage queue) {
    return queue.sessions().registry().common(All.class, All::new).of(queue.store(), queue.keys());
  }

  Optional<QueueCount> latest() {
    return Optional.ofNullable(last.count());
  }

  /**
   * A count that began after this call. All callers that have waited for a count that fails get its
   * exception; if each retried, the last would wait through all the others' timeouts.
   */
  QueueCount fresh() {
    long begunBefore = begun;
    long endedBefore = last.number();
    BlockingWaits.lock(lock);
    try {
      Attempt known = last;
      if (known.count() != null && known.number() > begunBefore) {
        return known.count();
      }
      if (known.failure() != null && known.number() > endedBefore) {
        throw Rethrown.here(known.failure());
      }
      return count(begun + 1);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private QueueCount count(long number) {
    begun = number;
    try {
      QueueCount count = QueueCount.read(store, keys);
      last = new Attempt(number, count, null);
      return count;
    } catch (StoreException e) {
      if (!Thread.currentThread().isInterrupted()) { // an interrupt concerns only this thread
        last = new Attempt(number, null, e);
      }
      throw e;
    }
  }
}
