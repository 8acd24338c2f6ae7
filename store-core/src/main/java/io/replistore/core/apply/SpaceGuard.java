package io.replistore.core.apply;

import io.replistore.api.Bytes;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.codec.IndexEntry;
import io.replistore.core.codec.StoreSize;
import io.replistore.core.command.Command;
import io.replistore.core.mvcc.MvccWriter;

/**
 * Refuses what would take the store past its quota. The first refusal raises an alarm, which is
 * part of the replicated state; while it is raised, whatever costs anything is refused, so that a
 * store near its quota does not take small requests and refuse large ones by chance. It ends when
 * the store is down to the low-water mark. One for each request.
 */
final class SpaceGuard {
  private final MvccWriter writer;

  /** Whether the request costs something and there is room for it. */
  private boolean admitted;

  SpaceGuard(MvccWriter writer) {
    this.writer = writer;
  }

  /**
   * Admits {@code command}, or rejects it and raises the alarm.
   *
   * @param quotaBytes 0 for none
   * @throws NoSpaceException if it is refused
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

  /** Ends the alarm if the request, which was carried out, has found or made enough room. */
  void lookForRoom() {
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
