package io.replistore.raft.internal.control.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.raft.internal.common.identity.BaseIds;
import io.replistore.raft.internal.common.peers.PeerState;
import io.replistore.raft.internal.common.wire.MessageHeader;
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

  /** The cluster that this member belongs to after a repair; 0 if it does not know. */
  long clusterId() {
    return isSuperseded()
        ? voters.stream().filter(this::isSuccessor).findFirst().orElseThrow().clusterId().id()
        : own.clusterId().id();
  }

  /**
   * Whether this is a learner whose voters now run a cluster that a person has restored or
   * recovered. One that they bootstrapped or restored by themselves does not count: they may only
   * have missed this learner, which then has the only copy of the newest writes.
   */
  boolean isSuperseded() {
    return isLearner
        && leadersView.isEmpty()
        && voters.stream().anyMatch(this::isSuccessor)
        && voters.stream().noneMatch(voter -> stateOf(voter).is(PeerState.Kind.HAS_DATA));
  }

  private PeerState stateOf(MessageHeader voter) {
    return PeerState.of(own, voter, Optional.empty());
  }

  private boolean isSuccessor(MessageHeader voter) {
    return stateOf(voter).is(PeerState.Kind.OTHER_CLUSTER)
        && voter.clusterId().isCertain()
        && BaseIds.isChosenByOperator(voter.base());
  }
}
