package io.replistore.raft.internal.common.peers;

import java.time.Duration;

/**
 * A series of failed polls of a member. A brief return, as in a crash loop, does not end the
 * series.
 *
 * @param firstNanos when its first poll failed
 * @param lastNanos when its latest poll failed
 */
record Outage(long firstNanos, long lastNanos) {
  /** A member that is restarted after this time has been deployed again. */
  private static final long RECOVERY_NANOS = Duration.ofMinutes(1).toNanos();

  Outage withFailure(long now) {
    return new Outage(now - lastNanos < RECOVERY_NANOS ? firstNanos : now, now);
  }

  Duration length() {
    return Duration.ofNanos(lastNanos - firstNanos);
  }

  boolean includes(long nanos) {
    return nanos - firstNanos > 0;
  }
}
