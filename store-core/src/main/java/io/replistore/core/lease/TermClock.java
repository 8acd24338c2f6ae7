package io.replistore.core.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The replicated clock as a leader reads it. In each term, it continues from the stored time at the
 * rate of the leader's monotonic clock. It is therefore never ahead of an earlier leader's, and
 * time without a leader does not count.
 *
 * <p>It is started once per term, even if an aborted leadership transfer interrupts the term:
 * entries with times from before the interruption may still be on their way. Thread-safe.
 */
final class TermClock {
  private final LongSupplier localNanos;

  @GuardedBy("this")
  private long runningTerm = -1;

  @GuardedBy("this")
  private long offsetNanos;

  TermClock(LongSupplier localNanos) {
    this.localNanos = localNanos;
  }

  /** Starts the clock unless it runs in {@code term}; returns its lead over the local clock. */
  synchronized long start(long term, long storedNanos) {
    if (runningTerm != term) {
      runningTerm = term;
      // Read under the lock, so that each entry without a time is older than this moment.
      offsetNanos = storedNanos - localNanos.getAsLong();
    }
    return offsetNanos;
  }

  /** The time; empty unless it was started in {@code term}. */
  synchronized OptionalLong nanos(long term) {
    return runningTerm == term
        ? OptionalLong.of(localNanos.getAsLong() + offsetNanos)
        : OptionalLong.empty();
  }
}
