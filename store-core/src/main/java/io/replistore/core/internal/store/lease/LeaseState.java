package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.store.command.Command.GrantedLease;

/**
 * A lease as stored in the replicated table.
 *
 * @param lease the lease
 * @param ttlMillis its full TTL
 * @param remainingMillis the remaining TTL at the last checkpoint; zero means the full TTL
 */
public record LeaseState(GrantedLease lease, long ttlMillis, long remainingMillis) {
  /** This lease with the same remaining TTL, as if a checkpoint had recorded that. */
  public LeaseState checkpointed() {
    return remainingMillis > 0 ? this : new LeaseState(lease, ttlMillis, ttlMillis);
  }
}
