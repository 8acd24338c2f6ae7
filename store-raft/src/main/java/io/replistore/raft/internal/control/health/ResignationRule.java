package io.replistore.raft.internal.control.health;

import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.fitness.Successor;
import java.util.List;

/**
 * Decides whether an unfit leader resigns, and how. Pure: {@link Resignation} observes and acts.
 *
 * <p>A leader resigns if a quorum without its slowness exists; see {@link LeaderFitness}. A leader
 * that is only slow to apply or read entries can be part of that quorum, because a follower does
 * neither before it acknowledges an entry.
 */
final class ResignationRule {
  private ResignationRule() {}

  /**
   * Another voter, as the leader sees it.
   *
   * @param hasMatched whether it has confirmed that its log continues with the leader's
   * @param hasReported whether it has reported its delay in the leader's term
   * @param isStranded whether it runs without a leader, and asks for pre-votes
   */
  record Voter(
      Successor successor,
      boolean responds,
      boolean hasMatched,
      boolean hasReported,
      boolean needsSnapshot,
      boolean isStranded) {}

  /**
   * A transfer first completes the successor's log. The node refuses one until it has applied the
   * first entry of its term, and a transfer times out if the leader cannot read the missing
   * entries. An election needs neither, but only helps if another member can win it.
   */
  enum Step {
    TRANSFER,
    /** An election follows if the node refuses the transfer because its term has not begun. */
    TRANSFER_OR_ELECT,
    ELECT
  }

  /** False for almost all heartbeats, so that the caller need not observe the voters. */
  static boolean isUnfit(LeaderFitness.Finding own) {
    // The debt of one long entry lasts for seconds, and a successor cannot shorten a past wait.
    return own.nanos() >= LeaderFitness.UNFIT_NANOS && own.isOngoing();
  }

  /** The voters that may replace an unfit leader, best first; empty if the leader stays. */
  static List<Successor> successors(LeaderFitness.Finding own, List<Voter> others, int quorum) {
    List<Voter> fitter =
        others.stream().filter(voter -> voter.successor.isFitterThan(own.nanos())).toList();
    if (!gains(own, fitter, quorum)) {
      return List.of();
    }
    return fitter.stream()
        .filter(voter -> voter.responds && voter.hasMatched && voter.hasReported)
        .map(Voter::successor)
        .sorted(Successor.BEST_FIRST)
        .toList();
  }

  /**
   * Whether another leader would have a prompt quorum, and this one cannot serve as well with it.
   */
  private static boolean gains(LeaderFitness.Finding own, List<Voter> fitter, int quorum) {
    if (fitter.stream().filter(voter -> voter.responds && !voter.needsSnapshot).count() >= quorum) {
      return !own.isHiddenByFollowers();
    }
    // A hung read of this leader's log or snapshot keeps a healthy voter from acknowledging.
    long running = fitter.stream().filter(voter -> voter.responds || voter.isStranded).count();
    return running + (own.slowsAnyQuorum() ? 0 : 1) >= quorum;
  }

  /** Another transfer or a membership change gets the time until the retry to end. */
  static Step step(List<Successor> successors, int quorum, boolean isRetry) {
    boolean canAnotherWin =
        successors.getFirst().entriesMissing() == 0 || successors.size() >= quorum;
    if (!canAnotherWin) {
      return Step.TRANSFER;
    }
    return isRetry ? Step.ELECT : Step.TRANSFER_OR_ELECT;
  }
}
