package io.replistore.raft.internal.common.peers;

/** What a search for an instance at an address has found. */
public enum Presence {
  /** There has been no search. */
  UNKNOWN,
  /** It runs there with this cluster's data. */
  INTACT,
  /** It responds, but has stopped or has no data. */
  RESPONDS,
  OTHER_CLUSTER,
  /** It is checking whether it is a clone, or has found that it is. */
  ISOLATED,
  /** Nothing responds, or an instance with another name. */
  ABSENT;

  public boolean isReachable() {
    return this == INTACT || this == RESPONDS;
  }
}
