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
