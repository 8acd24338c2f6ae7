package io.replistore.core.engine;

import io.replistore.core.codec.StoreMeta;
import io.replistore.core.codec.StoreSize;

/**
 * Whether a member reports its store as full. The state machine clears its alarm on every admitted
 * write, also on one that uses the reserve and frees nothing. So the member keeps an alarm that it
 * has seen until the store is down to the low-water mark.
 */
final class QuotaAlarm {
  private final long quotaBytes;

  /** Guarded by this. */
  private boolean isLatched;

  QuotaAlarm(Quota quota) {
    this.quotaBytes = quota.bytes();
  }

  /** Updates the alarm from {@code meta}, and returns whether it is raised. */
  synchronized boolean update(StoreMeta meta) {
    long used = meta.size().liveBytes();
    isLatched =
        quotaBytes != 0
            && used > StoreSize.lowWater(quotaBytes)
            && (isLatched || meta.alarmQuotaBytes() == quotaBytes || used > quotaBytes);
    return isLatched || meta.alarmQuotaBytes() != 0;
  }
}
