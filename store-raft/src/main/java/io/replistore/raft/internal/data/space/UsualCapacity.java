package io.replistore.raft.internal.data.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * Detects that another program has filled the volume: a member's own writes do not change its
 * capacity. Such a shortage is often brief, while a compaction removes the history of all members
 * permanently. Outlasts a reopening, which a full volume causes.
 */
public final class UsualCapacity {
  static final Duration GRACE_PERIOD = Duration.ofMinutes(5);

  /** Large enough that three members can share a volume. */
  private static final int DROP_FACTOR = 4;

  @GuardedBy("this")
  private long bytes;

  @GuardedBy("this")
  private long seenNanos;

  @GuardedBy("this")
  private long largestVolumeBytes;

  /**
   * Records the size of the volume, and returns whether it was larger. Volumes that share a pool,
   * as with ZFS or thin provisioning, shrink when other programs fill the pool.
   */
  synchronized boolean hasShrunk(long volumeBytes) {
    if (volumeBytes != Space.UNLIMITED) {
      largestVolumeBytes = Math.max(largestVolumeBytes, volumeBytes);
    }
    return !Space.isMostOf(volumeBytes, largestVolumeBytes);
  }

  /** Records {@code capacity}, and returns whether it has dropped within the grace period. */
  synchronized boolean hasJustDropped(long capacity, long nowNanos) {
    boolean hasDropped = capacity < bytes / DROP_FACTOR;
    if (hasDropped && nowNanos - seenNanos < GRACE_PERIOD.toNanos()) {
      return true;
    }
    bytes = hasDropped ? capacity : Math.max(bytes, capacity);
    seenNanos = nowNanos;
    return false;
  }
}
