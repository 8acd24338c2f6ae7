package io.replistore.raft.internal.bootstrap;

import io.replistore.core.members.Incarnation;

/** What a member without data has learned about another instance with its cluster name. */
enum PeerState {
  /** It has not responded yet. */
  UNKNOWN,
  /** Several consecutive requests got no response. */
  UNREACHABLE,
  /** It knows no cluster, but is still looking for one, or reading its backup target. */
  PREPARING,
  /** It knows no cluster, and is ready to bootstrap from the same initial state as this member. */
  READY,
  /** It has log entries, but does not know yet whether their cluster ID is committed. */
  UNCOMMITTED,
  /** It belongs to a cluster that this member can join, or has found one. */
  IN_CLUSTER,
  /** It runs 0.1.0, or has data of a cluster without an ID. */
  OLDER_RELEASE,
  /** It is empty, while this member starts from a backup. */
  NOT_RESTORED,
  /** Its data does not come from the backup that this member starts from, if any. */
  OTHER_BACKUP;

  /**
   * Classifies the sender of a header.
   *
   * @param base the backup that this member starts from; 0 for none
   * @param isBound whether that backup is already this member's data, and cannot be discarded
   * @param wasEmpty whether the sender has had no entries since this member was opened. It then
   *     began to bootstrap only now, and may count on this member
   */
  static PeerState of(MessageHeader header, long base, boolean isBound, boolean wasEmpty) {
    if (header.clusterId().isCertain() || header.incarnation() > Incarnation.FIRST) {
      return header.base() == base || !isBound ? IN_CLUSTER : OTHER_BACKUP;
    }
    if (header.isPreparing()) {
      return PREPARING;
    }
    if (header.base() != base) {
      return header.base() == 0 && !header.hasEntries() ? NOT_RESTORED : OTHER_BACKUP;
    }
    if (header.hasEntries() && header.clusterId().id() == 0) {
      return OLDER_RELEASE;
    }
    return !header.hasEntries() || wasEmpty ? READY : UNCOMMITTED;
  }
}
