package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;

/** Controls the replication from this member, the leader, to others. */
public interface ReplicationControl {
  /** The last index of this member's log if {@code id} has not acknowledged it; otherwise 0. */
  long lastMissingAt(MemberId id);

  /** Whether {@code id} responds to Raft, as the incarnation that is in the configuration. */
  default boolean isResponding(MemberId id) {
    return false;
  }

  /** Whether the member is receiving a snapshot, during which it gets no entries. */
  boolean isSendingSnapshot(MemberId id);

  /**
   * Restarts replication to a member; false if this member is not the leader, or is blocked reading
   * entries to send from its disk.
   */
  boolean restart(MemberId id);

  /** Starts a leadership transfer to another voter; returns whether it started. */
  boolean transfer();
}
