package io.replistore.api.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.api.lease.LeaseId;
import java.util.List;

/**
 * A condition that must hold when a write is committed; see {@link MemberExtensions#when}. It lets
 * a server authorize a write atomically, even one that is not a transaction.
 *
 * @param compares the comparisons that must all hold, as in a transaction
 * @param leases the leases that must have no key in {@code excluded}; a lease that does not exist
 *     has none
 * @param excluded the ranges in which {@code leases} must have no key
 */
public record WriteCondition(
    List<Compare> compares, List<LeaseId> leases, List<KeyRange> excluded) {
  /** Copies the lists. */
  public WriteCondition {
    compares = List.copyOf(compares);
    leases = List.copyOf(leases);
    excluded = List.copyOf(excluded);
  }
}
