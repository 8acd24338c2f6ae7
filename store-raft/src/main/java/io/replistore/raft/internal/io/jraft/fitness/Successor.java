package io.replistore.raft.internal.io.jraft.fitness;

import io.replistore.api.cluster.MemberId;
import java.util.Comparator;

/**
 * A voter that responds to this leader.
 *
 * @param delayNanos its {@link LeaderFitness}
 * @param entriesMissing the entries of the leader's log that it has not acknowledged
 */
public record Successor(MemberId id, long delayNanos, long entriesMissing) {
  /** A small delay is normal under load, and matters less than a complete log. */
  public static final Comparator<Successor> BEST_FIRST =
      Comparator.<Successor>comparingLong(
              one -> one.delayNanos < LeaderFitness.DOUBTFUL_NANOS ? 0 : one.delayNanos)
          .thenComparingLong(Successor::entriesMissing);

  /**
   * Whether it is so much fitter than a leader with that delay that a transfer pays off. The debts
   * of equally slow members differ by chance, so only a single long wait is compared by its ratio.
   */
  public boolean isFitterThan(long leaderDelayNanos) {
    return delayNanos < Delay.LATE_NANOS
        || (leaderDelayNanos > Delay.DEBT_NANOS_MAX && delayNanos <= leaderDelayNanos / 2);
  }
}
