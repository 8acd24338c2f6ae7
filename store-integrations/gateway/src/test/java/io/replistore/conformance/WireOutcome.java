package io.replistore.conformance;

/** How the gateway's response to a step compares with etcd's. */
enum WireOutcome {
  /**
   * The same response, or the same code and text. Entries that tie in a sort may be in any order.
   */
  SAME,
  /** A transaction has two errors, and the gateway reports the other one. */
  OTHER_FAULT,
  /** An unknown sort order is rejected, as by etcd 3.6; the recorded version accepted it. */
  SORT_ORDER_REJECTED,
  /** A transaction that could put and delete a key is rejected. In etcd it changed nothing. */
  OVERLAP_REJECTED,
  /** Such a transaction changed keys in etcd, so a {@link WireStandIn} makes the same changes. */
  OVERLAP_REJECTED_AND_COMPENSATED,
  /**
   * Equal except for a key that etcd put and deleted in one revision: its events of that revision,
   * or its version and create revision.
   */
  OTHER_TRACE_OF_OVERLAP
}
