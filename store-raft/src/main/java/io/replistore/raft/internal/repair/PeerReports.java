package io.replistore.raft.internal.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.raft.internal.bootstrap.MessageHeader;
import java.util.List;
import java.util.Optional;

/**
 * What a member has learned from the others.
 *
 * @param own this member's header
 * @param isLearner whether this member is known to have no vote
 * @param voters the headers of the other voters that responded
 * @param leadersView the cluster's health as its leader sees it
 */
public record PeerReports(
    MessageHeader own,
    boolean isLearner,
    List<MessageHeader> voters,
    Optional<ClusterHealth> leadersView) {

  /** Whether the responding members know a committed cluster ID. */
  boolean hasClusterId() {
    return voters.stream().anyMatch(voter -> voter.clusterId().isCertain());
  }

  /**
   * Whether this is a learner whose voters now run a restored or recovered cluster. One that they
   * bootstrapped empty does not count: this learner may then have the only copy of the data.
   */
  boolean isSuperseded() {
    return isLearner
        && leadersView.isEmpty()
        && voters.stream().anyMatch(this::isSuccessor)
        && voters.stream().allMatch(voter -> own.isOtherClusterThan(voter) || !voter.hasEntries());
  }

  private boolean isSuccessor(MessageHeader voter) {
    return own.isOtherClusterThan(voter) && voter.clusterId().isCertain() && voter.base() != 0;
  }
}
