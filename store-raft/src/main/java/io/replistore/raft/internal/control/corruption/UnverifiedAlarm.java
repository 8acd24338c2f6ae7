package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import org.slf4j.Logger;

/**
 * Reports that the corruption check keeps failing to verify this member. Each member judges only
 * itself, so a new leader needs no history, and a member that is down raises nothing. Runs on the
 * control loop; any thread may read the alarm.
 */
final class UnverifiedAlarm {
  private static final int INTERVALS_MAX = 3;

  /** With a short interval, a single scan or a brief lag would otherwise raise the alarm. */
  private static final Duration LIMIT_MIN = Duration.ofMinutes(5);

  private static final Duration WARNING_PERIOD = Duration.ofHours(1);

  private static final String NO_RESULT = "no check has finished";

  private final Logger log;
  private final Ticker ticker;
  private final String store;
  private final MemberId self;
  private final long limitNanos;
  private volatile boolean isRaised;
  private long unverifiedNanos;
  private long observedNanos;
  private long warnedNanos;
  private String reason = NO_RESULT;

  UnverifiedAlarm(Logger log, Ticker ticker, String store, MemberId self, Duration interval) {
    this.log = log;
    this.ticker = ticker;
    this.store = store;
    this.self = self;
    this.limitNanos = Math.max(interval.toNanos() * INTERVALS_MAX, LIMIT_MIN.toNanos());
    this.observedNanos = ticker.nanos();
  }

  boolean isRaised() {
    return isRaised;
  }

  /**
   * Accounts for the time since the last call. The loss of the leader pauses the count instead of
   * resetting it, or frequent failovers would hide that no check finishes.
   *
   * @param isExpected whether checks should verify this member at all
   */
  void observe(boolean isExpected, boolean hasLeader) {
    long now = ticker.nanos();
    long elapsed = now - observedNanos;
    observedNanos = now;
    if (!isExpected) {
      reset();
    } else if (hasLeader) {
      unverifiedNanos += elapsed;
      if (unverifiedNanos >= limitNanos) {
        raise(now);
      }
    }
  }

  private void raise(long now) {
    if (isRaised && now - warnedNanos < WARNING_PERIOD.toNanos()) {
      return;
    }
    isRaised = true;
    warnedNanos = now;
    log.warn(
        "data is not verified by the corruption check: start the members that are down, fix those that lag, or raise the check interval store={} member={} minutes={} reason={}",
        store,
        self,
        Duration.ofNanos(unverifiedNanos).toMinutes(),
        reason);
  }

  /** A check has ended without verifying this member. */
  void onMissed(String reason) {
    this.reason = reason;
  }

  /** A check has compared this member with a majority of voters. */
  void onVerified() {
    if (isRaised) {
      log.info("data is verified again store={} member={}", store, self);
    }
    observedNanos = ticker.nanos();
    reset();
  }

  private void reset() {
    unverifiedNanos = 0;
    reason = NO_RESULT;
    isRaised = false;
  }
}
