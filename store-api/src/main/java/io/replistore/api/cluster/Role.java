package io.replistore.api.cluster;

/** The role of a member in its cluster (Raft paper, section 5.1). */
public enum Role {
  /** Orders the writes of the whole cluster. */
  LEADER,
  /** Follows a leader, or waits for one. */
  FOLLOWER,
  /** Campaigns to become the leader. */
  CANDIDATE,
  /** Receives all data, but does not vote; or has not been added to the cluster yet. */
  LEARNER,
  /** Has stopped itself after a failure, or is closed. */
  STOPPED,
  /**
   * Is no member and holds no data, but sends its requests to one.
   *
   * @since 0.4.0
   */
  CLIENT
}
