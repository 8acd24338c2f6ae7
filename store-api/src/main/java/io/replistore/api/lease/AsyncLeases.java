package io.replistore.api.lease;

import io.replistore.api.KeyRange;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The asynchronous form of {@link Leases}. The contract of {@link io.replistore.api.AsyncStore}
 * applies.
 *
 * <pre>{@code
 * store.async().leases().grant(Duration.ofSeconds(10)).thenApply(Lease::id);
 * }</pre>
 */
public interface AsyncLeases {
  /** Grants a lease with an ID that the store chooses; see {@link Leases#grant(Duration)}. */
  CompletableFuture<Lease> grant(Duration ttl);

  /** Grants a lease with the given ID; see {@link Leases#grant(LeaseId, Duration)}. */
  CompletableFuture<Lease> grant(LeaseId id, Duration ttl);

  /** Revokes a lease and deletes its keys; see {@link Leases#revoke(LeaseId)}. */
  CompletableFuture<LeaseRevoked> revoke(LeaseId id);

  /**
   * Revokes a lease if all its keys lie in a range; see {@link Leases#revoke(LeaseId, KeyRange)}.
   */
  CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within);

  /** Renews a lease; see {@link Leases#keepAlive(LeaseId)}. */
  CompletableFuture<Lease> keepAlive(LeaseId id);

  /** Reads the remaining TTL and the keys of a lease; see {@link Leases#timeToLive(LeaseId)}. */
  CompletableFuture<LeaseStatus> timeToLive(LeaseId id);

  /** Reads the remaining TTL of a lease; see {@link Leases#timeToLiveWithoutKeys(LeaseId)}. */
  CompletableFuture<LeaseStatus> timeToLiveWithoutKeys(LeaseId id);
}
