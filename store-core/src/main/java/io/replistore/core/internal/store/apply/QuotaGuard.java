package io.replistore.core.internal.store.apply;

import io.replistore.api.Bytes;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.MvccWriter;

/**
 * Rejects writes that would exceed the quota. The first rejection raises an alarm, which is part of
 * the replicated state. While the alarm is raised, every write that needs space is rejected, so
 * that a store near its quota does not arbitrarily accept small requests and reject large requests.
 * The alarm clears when the size drops to the low-water mark. One instance per request.
 */
final class QuotaGuard {
  private final MvccWriter writer;

  /** Whether the request needs space and fits in the quota. */
  private boolean admitted;

  QuotaGuard(MvccWriter writer) {
    this.writer = writer;
  }

  /**
   * Admits {@code command}, or raises the alarm and throws.
   *
   * @param quotaBytes 0 for none
   * @throws NoSpaceException if the command is rejected
   */
  void admit(Command command, long quotaBytes) {
    long cost = new WriteCost(this::storedValueBytes).of(command);
    if (cost == 0) {
      return;
    }
    long used = writer.size().liveBytes();
    if (quotaBytes != 0) {
      boolean isWaiting = writer.alarmQuotaBytes() != 0 && used > StoreSize.lowWater(quotaBytes);
      if (isWaiting || cost > quotaBytes - used) {
        writer.setAlarm(quotaBytes);
        throw new NoSpaceException(used, quotaBytes);
      }
    }
    admitted = true;
  }

  /** Clears the alarm if the applied request was admitted or has freed enough space. */
  void clearAlarmIfSpace() {
    long quotaBytes = writer.alarmQuotaBytes();
    if (quotaBytes != 0
        && (admitted || writer.size().liveBytes() <= StoreSize.lowWater(quotaBytes))) {
      writer.setAlarm(0);
    }
  }

  private int storedValueBytes(Bytes key) {
    IndexEntry stored = writer.latest(key);
    return stored == null ? 0 : stored.valueLength();
  }
}
