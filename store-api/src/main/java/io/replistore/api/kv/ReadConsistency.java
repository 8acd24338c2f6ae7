package io.replistore.api.kv;

/** The consistency level of a read: whether it may return stale data. */
public enum ReadConsistency {
  /**
   * Sees every write that any member acknowledged before the read began. This costs a round trip to
   * a quorum, which concurrent reads share (ReadIndex; Raft paper, section 8). The default.
   */
  LINEARIZABLE,
  /**
   * Served from the local data of this member, without contacting other members. This is fast and
   * works without a quorum, but the result may be stale: it shows the store as it was at some
   * recent revision.
   */
  SERIALIZABLE
}
