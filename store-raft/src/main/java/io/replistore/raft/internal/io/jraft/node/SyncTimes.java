package io.replistore.raft.internal.io.jraft.node;

import java.time.Duration;

/**
 * Which of the last 8 syncs of the Raft log were slow.
 *
 * @param slowBits one bit for each, the newest in the lowest
 * @param lastSlow the duration of the last slow one
 * @param lastSlowNanos when that ended
 */
public record SyncTimes(int slowBits, Duration lastSlow, long lastSlowNanos) {
  public static final SyncTimes FAST = new SyncTimes(0, Duration.ZERO, 0);

  private static final long SLOW_NANOS = Duration.ofMillis(500).toNanos();
  private static final int WINDOW = 0xFF;

  /** Allocates nothing while all are fast. */
  public SyncTimes with(long tookNanos, long now) {
    int older = (slowBits << 1) & WINDOW;
    if (tookNanos >= SLOW_NANOS) {
      return new SyncTimes(older | 1, Duration.ofNanos(tookNanos), now);
    }
    return older == 0 ? FAST : new SyncTimes(older, lastSlow, lastSlowNanos);
  }

  public int slow() {
    return Integer.bitCount(slowBits);
  }
}
