package io.replistore.raft.internal.io.jraft.fitness;

import java.time.Duration;

/**
 * Condenses samples of a wait into one duration. A member that is slow waits again and again
 * instead of ever longer, because it takes on no more work meanwhile. The result is therefore the
 * longer of the current wait and a debt: the time spent late, less a quarter of the other time. Not
 * thread-safe.
 */
final class Delay {
  /** A member that was slow for an hour recovers as fast as one that was slow for this long. */
  static final long DEBT_NANOS_MAX = Duration.ofSeconds(3).toNanos();

  /** A shorter wait is normal under load. */
  static final long LATE_NANOS = Duration.ofMillis(300).toNanos();

  /** So that one pause of the process is not enough. */
  private static final long SAMPLE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private long debtNanos;

  /** For how long all samples have been late. */
  private long lateNanos;

  /** The latest wait that was longer than any debt; 0 if there is none. */
  private long peakNanos;

  private long peakAgeNanos;

  /** Takes a sample {@code elapsedNanos} after the last one, and returns the delay. */
  long with(long waitNanos, long elapsedNanos) {
    long nanos = debtOrWait(waitNanos, elapsedNanos);
    // A long wait counts in full for a while. Otherwise the first member to finish a long entry
    // would look twice as fast as a leader that finishes a moment later.
    peakAgeNanos += elapsedNanos;
    if (nanos >= peakNanos || peakAgeNanos > DEBT_NANOS_MAX) {
      peakNanos = nanos > DEBT_NANOS_MAX ? nanos : 0;
      peakAgeNanos = 0;
    }
    return Math.max(nanos, peakNanos);
  }

  private long debtOrWait(long waitNanos, long elapsedNanos) {
    if (waitNanos < LATE_NANOS) {
      lateNanos = 0;
      debtNanos = Math.max(0, debtNanos - elapsedNanos / 4);
      return debtNanos;
    }
    // The start of a wait looked prompt to earlier samples.
    long counted = Math.min(lateNanos == 0 ? waitNanos : elapsedNanos, SAMPLE_NANOS_MAX);
    lateNanos += counted;
    debtNanos = Math.min(debtNanos + counted, DEBT_NANOS_MAX);
    return Math.max(debtNanos, Math.min(waitNanos, lateNanos));
  }
}
