package io.replistore.raft.internal.io.jraft.election;

import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;

/**
 * Decides when a member supports or starts an election. Pure: {@link VotingNode} supplies the facts
 * and holds the locks.
 *
 * <p>These are all deviations from Raft with pre-votes. None lets a member vote twice in a term, or
 * for a candidate with an older log.
 *
 * <ol>
 *   <li><b>A leader grants no pre-vote</b> ({@link #considersPreVote}). jraft grants one as soon as
 *       one member has been silent for an election timeout, so that member alone could depose the
 *       leader. A leader steps down by itself when it loses its quorum.
 *   <li><b>A member that has just voted grants no pre-vote and does not campaign</b> ({@link
 *       #onPreVote}, and the patch {@code node-slow-votes}), and <b>a late vote still counts</b>
 *       (the same patch). A new term then needs a majority that is done with the current one,
 *       however slow the disks are.
 *   <li><b>A candidate with a newer log gets a pre-vote although it is no voter here</b> ({@link
 *       #onPreVote}). This member's configuration may be outdated, and only a leader could update
 *       it.
 *   <li><b>A member whose leader has returned does not campaign</b> ({@link #mayCampaign}), because
 *       the pre-votes that it has collected are outdated.
 *   <li><b>An unfit member campaigns late</b> ({@link #mayCampaign}), so that it leads only if no
 *       other member can.
 *   <li><b>A vote is saved together with its term</b> ({@link #winsVote}), which saves one sync.
 *   <li><b>A member that has confirmed a leader lease does not vote</b>, not even for itself, until
 *       that lease has ended. {@code VoteGuard} decides that under its lock, because no vote may
 *       overlap a confirmation.
 *   <li><b>An empty member neither campaigns nor votes for an empty candidate while another member
 *       may have data</b>, because an empty leader would start a second history. {@code KnownPeers}
 *       decides that before a request reaches the node or the network.
 *   <li><b>A follower whose leader has crashed does not wait for the election timeout</b> ({@link
 *       CrashFailover}), which shortens the failover.
 *   <li><b>A late message of an election does not make a follower forget its leader</b> (the patch
 *       {@code node-keep-leader}), because that follower's requests would wait for a heartbeat.
 *   <li><b>The election timer also runs on learners</b>, because a promoted member may have to lead
 *       before its promotion is settled.
 *   <li><b>Timeouts grow on an overloaded machine</b> ({@link AdaptiveElectionTimeout}), and a
 *       leader steps down only after two of them, because live members would otherwise suspect each
 *       other.
 * </ol>
 */
final class ElectionRules {
  /** How long after its election timeout an unfit member campaigns, in heartbeat intervals. */
  private static final int LATE_CAMPAIGN_HEARTBEATS = 3 * AdaptiveElectionTimeout.HEARTBEATS;

  private ElectionRules() {}

  enum Answer {
    REJECT,
    GRANT,
    /** The response of jraft's own rule stands. */
    AS_RAFT
  }

  /** This member. The rules read a fact only when they need it, because reading it may block. */
  interface Voter {
    boolean leads();

    boolean knowsLeader();

    /** Whether it has saved a term or a vote within the last election timeout. */
    boolean hasJustVoted();

    LogId lastEntry();

    /** See {@link LeaderFitness}. */
    long delayNanos();

    /** By how many heartbeat intervals its leader's silence exceeds the election timeout. */
    long heartbeatsOverdue();
  }

  /** Whether jraft may see a pre-vote request at all. */
  static boolean considersPreVote(Voter self) {
    return !self.leads();
  }

  /**
   * Applies after jraft has answered, because the request may have waited while this member saved
   * its vote.
   *
   * @param candidate the candidate's last entry
   * @param isRejectedInTerm whether jraft has rejected the request, although its term is not
   *     outdated
   */
  static Answer onPreVote(Voter self, LogId candidate, boolean isRejectedInTerm) {
    boolean overrules =
        isRejectedInTerm && !self.knowsLeader() && isBehind(self.lastEntry(), candidate);
    if (self.hasJustVoted()) {
      return Answer.REJECT;
    }
    return overrules ? Answer.GRANT : Answer.AS_RAFT;
  }

  /** False for an empty log: a node that never received an entry has not become a voter. */
  private static boolean isBehind(LogId own, LogId candidate) {
    return own.getIndex() > 0 && candidate.compareTo(own) > 0;
  }

  /** Predicts jraft's vote in a new term, from the last entry of the candidate. */
  static boolean winsVote(Voter self, LogId candidate) {
    return candidate.compareTo(self.lastEntry()) >= 0;
  }

  /**
   * Whether a granted pre-vote counts. A member clears its leader when it asks for pre-votes, so a
   * known leader has contacted the member since. The patch checks {@link Voter#hasJustVoted} later,
   * under the node's lock.
   */
  static boolean mayCampaign(Voter self) {
    return !self.knowsLeader()
        && (self.delayNanos() < LeaderFitness.DOUBTFUL_NANOS
            || self.heartbeatsOverdue() >= LATE_CAMPAIGN_HEARTBEATS);
  }
}
