package io.replistore.core.internal.engine.request;

import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Renews leases and reports their remaining TTL. Only the member that tracks the deadlines can do
 * this.
 */
public interface LeaseAuthority {
  /** Resets the lease to its full TTL; fails with the exceptions of {@code Leases.keepAlive}. */
  CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout);

  /** The status of the lease; fails with the exceptions of {@code Leases.timeToLive}. */
  CompletableFuture<LeaseStatus> timeToLive(LeaseId id, boolean withKeys, Duration timeout);

  /** The deadlines, if the sessions of a store without threads can reach them without a request. */
  default LocalRenewals localRenewals() {
    return LocalRenewals.NONE;
  }
}
