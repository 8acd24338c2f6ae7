package io.replistore.raft.internal.io.jraft.node;

/** Transfers leadership in a cluster without leader leases, which needs no preparation. */
public final class Transfers {
  private Transfers() {}

  public static Handover.Prepared of(JRaftNode leader) {
    return new Handover.Prepared(leader);
  }
}
