package io.replistore.api.cluster;

/** The role of a member in its cluster (Raft paper, section 5.1). */
public enum Role {
  /** The member orders the writes of the whole cluster. */
  LEADER,
  /** The member follows a leader, or waits for one. */
  FOLLOWER,
  /** The member campaigns to become the leader. */
  CANDIDATE,
  /** The member receives all data, but does not vote; or has not been added to the cluster yet. */
  LEARNER,
  /** The member has stopped itself after a failure, waits for a repair, or is closed. */
  STOPPED,
  /** The store is a client: it holds no data, and sends its requests to a member. */
  CLIENT
}
