package io.replistore.raft.internal.data.space;

import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.store.codec.StoreSize;

/**
 * Converts a limit on the state's files into the quota that automatic compaction follows. This
 * quota rejects no writes.
 *
 * @param ratio the bytes of quota per byte of files; up to about 9 for small or compressible values
 */
record DiskQuota(double ratio, long bytes) {
  /** Small values are stored twice. A lower ratio comes from files that are not merged yet. */
  private static final double RATIO_MIN = 0.5;

  private static final long HISTORY_BYTES_MIN = 5 << 18;

  static final DiskQuota NONE = new DiskQuota(RATIO_MIN, Space.UNLIMITED);

  /**
   * Measures the ratio. Compacted versions stay in the files until a merge, and must not make the
   * remaining history look larger: each compaction would then cause the next one.
   */
  DiskQuota measured(StoreSize size, long stateBytes, boolean isMerged) {
    double now = (double) size.liveBytes() / Math.max(1, stateBytes);
    return new DiskQuota(Math.max(isMerged ? RATIO_MIN : ratio, now), bytes);
  }

  DiskQuota limitedTo(long stateBytesMax) {
    return new DiskQuota(
        ratio, stateBytesMax == Space.UNLIMITED ? stateBytesMax : (long) (stateBytesMax * ratio));
  }

  /** The estimated size of the files for {@code quotaBytes} of data. */
  long fileBytes(long quotaBytes) {
    return (long) (quotaBytes / ratio);
  }

  Quota quota(StoreSize size) {
    return new Quota(Math.max(bytes, smallest(size)));
  }

  /**
   * With less history, compactions would free little, and end watchers that are only slightly
   * behind.
   */
  static long smallest(StoreSize size) {
    return size.latestBytes() + Math.max(HISTORY_BYTES_MIN, size.latestBytes() / 6);
  }
}
