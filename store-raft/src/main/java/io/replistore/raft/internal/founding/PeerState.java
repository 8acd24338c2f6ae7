package io.replistore.raft.internal.founding;

import io.replistore.core.members.Incarnation;

/** What a member without data has learned about another instance with its cluster name. */
enum PeerState {
  /** It has not responded yet. */
  UNKNOWN,
  /** Several consecutive requests got no response. */
  UNREACHABLE,
  /** It knows no cluster, and has the same initial state as this member. */
  EMPTY,
  /** Like {@link #EMPTY}, and it no longer waits for unreachable initial members. */
  STARTING,
  /** It has log entries, but does not know yet whether their cluster ID is committed. */
  UNCOMMITTED,
  /** It belongs to a cluster, or has found one. */
  IN_CLUSTER,
  /** It runs 0.1.0, or has data of a cluster without an ID. */
  OLDER_RELEASE,
  /** It is empty, while this member was restored from a backup. */
  NOT_RESTORED,
  /** Its data does not come from the backup that this member was restored from, if any. */
  OTHER_BACKUP;

  /** Whether it would bootstrap a cluster together with this member. */
  boolean isEmpty() {
    return this == EMPTY || this == STARTING;
  }

  /**
   * The state after a header was received.
   *
   * @param base the backup that this member was restored from; 0 for none
   */
  PeerState after(MessageHeader header, long base) {
    boolean isInCluster = header.founding().isCertain() || header.incarnation() > Incarnation.FIRST;
    if (isInCluster) {
      // An empty member can join any cluster.
      return header.base() == base || base == 0 ? IN_CLUSTER : OTHER_BACKUP;
    }
    if (header.base() != base) {
      return header.base() == 0 && !header.hasEntries() ? NOT_RESTORED : OTHER_BACKUP;
    }
    if (!header.hasEntries()) {
      return header.needsLeader() || header.incarnation() == Incarnation.FIRST ? STARTING : EMPTY;
    }
    if (header.founding().id() == 0) {
      return OLDER_RELEASE;
    }
    // If it was empty a moment ago, it has begun to bootstrap and may count on this member.
    return isEmpty() ? STARTING : UNCOMMITTED;
  }
}
