package io.replistore.core.internal.engine.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;

/**
 * Whether a member reports its store as full. The state machine clears its alarm on every admitted
 * write, also on a write that uses the reserve and frees nothing. So the member keeps a raised
 * alarm until space may have been freed, which takes a compaction.
 */
final class QuotaAlarm {
  private static final long NEVER = Long.MIN_VALUE;

  private final long quotaBytes;

  /** The compact revision at which the alarm was last seen. */
  @GuardedBy("this")
  private long raisedAt = NEVER;

  QuotaAlarm(Quota quota) {
    this.quotaBytes = quota.bytes();
  }

  /** Updates the alarm from {@code meta}, and returns whether the alarm is raised. */
  synchronized boolean update(StoreMeta meta) {
    long used = meta.size().liveBytes();
    if (quotaBytes == 0 || used <= StoreSize.lowWater(quotaBytes)) {
      raisedAt = NEVER;
    } else if (meta.alarmQuotaBytes() == quotaBytes || used > quotaBytes) {
      raisedAt = meta.compactRevision();
    }
    return meta.alarmQuotaBytes() != 0 || raisedAt == meta.compactRevision();
  }
}
