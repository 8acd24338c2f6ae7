package io.replistore.conformance;

/** How the answer of the gateway to a step compares with that of etcd. */
enum WireOutcome {
  /** The same answer, or the same code and text. Entries that tie in a sort may be in any order. */
  SAME,
  /** A transaction has two faults, and the gateway names the other one. */
  OTHER_FAULT,
  /** An unknown sort order is refused, as by etcd 3.6; the recorded version let it pass. */
  SORT_ORDER_REFUSED,
  /** A transaction that could put and delete a key is refused. In etcd it changed nothing. */
  OVERLAP_REFUSED,
  /** The same where etcd changed something, which a {@link WireStandIn} then changes too. */
  OVERLAP_REFUSED_AND_MADE_UP_FOR,
  /**
   * The same, but for a key that etcd put and deleted in one revision: its events of that revision,
   * or its version and when it was created.
   */
  OTHER_TRACE_OF_OVERLAP
}
