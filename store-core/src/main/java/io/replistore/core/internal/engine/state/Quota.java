package io.replistore.core.internal.engine.state;

import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import java.util.OptionalLong;

/**
 * The thresholds of a quota. A store holds current data, which only deletes remove, and history,
 * which compaction removes. The <i>history budget</i> is the quota minus the current data.
 *
 * @param bytes the quota; 0 for none
 */
public record Quota(long bytes) {
  /** The store is near its quota, or the history near its budget, from this share on. */
  private static final int NEAR_PERCENT = 80;

  /**
   * With a smaller history budget, compactions would follow each other closely and end watchers
   * that are only slightly behind. Current data has filled the store then, so the store rejects
   * writes.
   */
  private static final int BUDGET_PERCENT_MIN = 4;

  /**
   * Consuming the smallest queue item adds a claim and three tombstones, about twice the item's own
   * size. So a queue that fills the quota needs three times the quota to drain without compaction.
   */
  private static final int RESERVE_FACTOR = 4;

  /**
   * The quota of the writes that recipes need in order to free space. Never 0, so that a leader can
   * recognize them.
   */
  public long withReserve() {
    return bytes == 0 || bytes > Long.MAX_VALUE / RESERVE_FACTOR
        ? Long.MAX_VALUE
        : bytes * RESERVE_FACTOR;
  }

  public boolean isNear(long usedBytes) {
    return bytes != 0 && usedBytes >= percent(bytes, NEAR_PERCENT);
  }

  /**
   * How many bytes of history a compaction should retain now: half of the budget, or less if writes
   * could not be admitted otherwise. Empty if compaction is not needed, or would not help.
   *
   * @param cost the cost of a rejected write that is to be retried; otherwise 0
   */
  public OptionalLong historyToRetain(StoreMeta meta, long cost) {
    return historyToRetain(meta.size(), meta.alarmQuotaBytes() != 0, cost);
  }

  /** As above, for a limit that rejects no writes. */
  public OptionalLong historyToRetain(StoreSize size) {
    return historyToRetain(size, false, 0);
  }

  private OptionalLong historyToRetain(StoreSize size, boolean hasAlarm, long cost) {
    long budget = bytes - size.latestBytes();
    long history = size.liveBytes() - size.latestBytes();
    if (bytes == 0 || cost > budget) {
      return OptionalLong.empty();
    }
    long retained = Math.min(budget / 2, budget - cost);
    if (hasAlarm) {
      long clearsAlarm = StoreSize.lowWater(bytes) - size.latestBytes();
      boolean helps = clearsAlarm >= 0 && history > Math.min(clearsAlarm, budget - cost);
      return helps ? OptionalLong.of(Math.min(retained, clearsAlarm)) : OptionalLong.empty();
    }
    boolean isDue = history > Math.min(percent(budget, NEAR_PERCENT), budget - cost);
    return isDue && budget >= percent(bytes, BUDGET_PERCENT_MIN)
        ? OptionalLong.of(retained)
        : OptionalLong.empty();
  }

  private static long percent(long whole, int percent) {
    return whole / 100 * percent + whole % 100 * percent / 100;
  }
}
