package io.replistore.api.lease;

import io.replistore.api.KeyRange;
import java.time.Duration;
import java.util.List;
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
  /** See {@link Leases#grant(Duration)}. */
  CompletableFuture<Lease> grant(Duration ttl);

  /** See {@link Leases#grant(LeaseId, Duration)}. */
  CompletableFuture<Lease> grant(LeaseId id, Duration ttl);

  /** See {@link Leases#revoke(LeaseId)}. */
  CompletableFuture<LeaseRevoked> revoke(LeaseId id);

  /** See {@link Leases#revoke(LeaseId, KeyRange)}. */
  CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within);

  /** See {@link Leases#keepAlive(LeaseId)}. */
  CompletableFuture<Lease> keepAlive(LeaseId id);

  /** See {@link Leases#timeToLive(LeaseId)}. */
  CompletableFuture<LeaseStatus> timeToLive(LeaseId id);

  /**
   * See {@link Leases#hasKeyIn(LeaseId, List)}.
   *
   * @since 0.2.0
   */
  default CompletableFuture<Boolean> hasKeyIn(LeaseId id, List<KeyRange> ranges) {
    return timeToLive(id).thenApply(status -> status.hasKeyIn(ranges));
  }
}
