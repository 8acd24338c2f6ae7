package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.QuotaUse;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a queue without {@code sizeMax} from taking the last quarter of the quota from other
 * writers. One instance serves all queues of a store. Thread-safe.
 *
 * <p>Measuring a backlog scans it. So that is done only while the store is at 75 %, and repeated
 * only when the store's {@linkplain QuotaUse#turnoverBytes turnover}, which includes the writes of
 * all processes, could have moved the backlog across its limit.
 */
final class BacklogLimit {
  /** The queue whose handler runs on this thread. That handler may have completed its claim. */
  static final ScopedValue<QueueStorage> HANDLED = ScopedValue.newInstance();

  /** About what each of an item's two keys counts without its value. */
  private static final int KEY_BYTES = 330;

  /** Forgetting a queue only costs another measurement. */
  private static final int QUEUES_MAX = 1_024;

  private final QuotaGauge gauge = new QuotaGauge();
  private final Map<Map.Entry<RecipeStore, Bytes>, Backlog> backlogs = new ConcurrentHashMap<>();
  private final Set<Map.Entry<RecipeStore, Bytes>> measuring = ConcurrentHashMap.newKeySet();

  /** The size of a queue's items, which applies while the turnover is within {@code margin}. */
  private record Backlog(long bytes, long turnover, long margin) {
    boolean isValid(QuotaUse use) {
      return Math.abs(use.turnoverBytes() - turnover) < margin; // a restore takes it back
    }
  }

  static BacklogLimit of(QueueStorage queue) {
    return queue.sessions().registry().common(BacklogLimit.class, BacklogLimit::new);
  }

  private static long quarter(QuotaUse use) {
    return use.quotaBytes() / 4;
  }

  /** Throws {@link QueueFullException} unless {@code queue} may take another item. */
  void check(QueueStorage queue, Bytes value) {
    QuotaUse use = gauge.beforeAdding(queue, 2L * KEY_BYTES + value.length());
    if (!isFilling(use) || isConsuming(queue)) {
      return;
    }
    long bytes = backlogBytes(queue, use);
    // A slow reading may arrive during these requests.
    if (bytes >= quarter(use) && hasItems(queue) && isFilling(gauge.latest())) {
      gauge.invalidate();
      throw new QueueFullException(queue.recipe(), bytes, use.usedBytes(), use.quotaBytes());
    }
  }

  private static boolean isFilling(QuotaUse use) {
    return use.quotaBytes() > 0 && use.usedBytes() >= 3 * quarter(use);
  }

  /** A consumer whose follow-up items are rejected could never shrink the backlog. */
  private static boolean isConsuming(QueueStorage queue) {
    return (HANDLED.isBound() && HANDLED.get().identity().equals(queue.identity()))
        || QueueState.isClaimedByThisThread(queue);
  }

  /** Linearizable, whereas a measurement may be an estimate, or from a member that lags. */
  private static boolean hasItems(QueueStorage queue) {
    return !queue.store().txn().when(Compare.notExists(queue.keys().items())).commit().succeeded();
  }

  /** Never waits for the scan of another thread, which can take seconds. */
  private long backlogBytes(QueueStorage queue, QuotaUse use) {
    var key = queue.identity();
    Backlog known = backlogs.get(key);
    if ((known == null || !known.isValid(use)) && measuring.add(key)) {
      try {
        if (backlogs.size() > QUEUES_MAX) {
          backlogs.clear();
        }
        known = measure(queue, use, known);
        backlogs.put(key, known);
      } finally {
        measuring.remove(key);
      }
    }
    return known == null ? 0 : known.bytes();
  }

  private static Backlog measure(QueueStorage queue, QuotaUse use, @Nullable Backlog previous) {
    try {
      long bytes = bytesOf(queue);
      long margin = Math.max(Math.abs(bytes - quarter(use)), QuotaGauge.tolerance(use));
      return new Backlog(bytes, use.turnoverBytes(), margin);
    } catch (NotPermittedException | UnavailableException e) {
      // A producer that may only write must keep working, and the add itself reports an outage.
      long bytes = previous == null ? 0 : previous.bytes();
      return new Backlog(bytes, use.turnoverBytes(), QuotaGauge.tolerance(use));
    }
  }

  /** Scans only the payloads, because each item's other key is nearly empty. */
  private static long bytesOf(QueueStorage queue) {
    Usage.Part values =
        MemberExtensions.of(queue.store().async()).usage(queue.keys().values(), 0).total();
    return values.currentBytes() + values.keys() * KEY_BYTES;
  }
}
