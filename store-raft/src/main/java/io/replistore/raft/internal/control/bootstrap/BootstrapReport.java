package io.replistore.raft.internal.control.bootstrap;

import io.replistore.raft.internal.common.identity.BaseIds;
import io.replistore.raft.internal.common.peers.PeerState;
import io.replistore.raft.internal.common.peers.Responses;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;

/**
 * What an instance with this cluster name means for the bootstrap of a member without data: its
 * {@link PeerState}, refined by the backup that each of the two starts from.
 */
enum BootstrapReport {
  /** It has not responded yet. */
  UNKNOWN,
  /** Several consecutive requests got no response. */
  UNREACHABLE,
  /** It knows no cluster, but is still looking for one, or reading its backup target. */
  PREPARING,
  /** It knows no cluster, and is ready to bootstrap from the same initial state as this member. */
  READY,
  /** It has no data and waits to join a cluster. That is an intention, not a cluster. */
  WAITING,
  /** It has log entries, but does not know yet whether their cluster ID is committed. */
  UNCOMMITTED,
  /** It has the data of a cluster that this member can join, even if that data is damaged. */
  IN_CLUSTER,
  /** Its release is rejected, or it has data of 0.1.0 that has no committed cluster ID yet. */
  OLDER_RELEASE,
  /** It is empty, while this member starts from a backup. */
  NOT_RESTORED,
  /** Its data does not come from the backup that this member starts from, if any. */
  OTHER_BACKUP;

  /** As below. Silence does not take back that an instance was ready, or had a cluster's data. */
  static BootstrapReport of(Responses peer, long base, boolean isBound) {
    MessageHeader last = peer.last();
    BootstrapReport reported =
        last == null ? UNKNOWN : of(peer.state(), last, base, isBound, peer.wasEmpty());
    if (peer.isUnreachable() && reported != READY && reported != IN_CLUSTER) {
      return UNREACHABLE;
    }
    return peer.isUnsupported() ? OLDER_RELEASE : reported;
  }

  /**
   * Interprets a response.
   *
   * @param base the backup that this member starts from; 0 for none
   * @param isBound whether that backup is already this member's data, and cannot be discarded
   * @param wasEmpty whether the sender has had no entries since this member was opened. It then
   *     began to bootstrap only now, and may count on this member
   */
  static BootstrapReport of(
      PeerState state, MessageHeader header, long base, boolean isBound, boolean wasEmpty) {
    boolean isSameBase = BaseIds.isSameBackup(header.base(), base);
    if (state.is(PeerState.Kind.WAITING)) {
      return WAITING;
    }
    if (header.clusterId().isCertain() || state.is(PeerState.Kind.DAMAGED) || header.hasJoined()) {
      return isSameBase || !isBound ? IN_CLUSTER : OTHER_BACKUP;
    }
    if (header.isPreparing()) {
      return PREPARING;
    }
    if (!isSameBase) {
      return header.base() == 0 && state.isWithoutData() ? NOT_RESTORED : OTHER_BACKUP;
    }
    if (state.mayHaveData() && !ClusterId.isOfNewCluster(header.clusterId().id())) {
      return OLDER_RELEASE;
    }
    return state.isWithoutData() || wasEmpty ? READY : UNCOMMITTED;
  }
}
