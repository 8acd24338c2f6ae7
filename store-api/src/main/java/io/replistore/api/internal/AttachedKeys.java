package io.replistore.api.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.LeaseId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a gateway check a client's permission for the keys of a lease. Only for Replistore's own
 * modules: it may change in any release.
 */
public interface AttachedKeys {
  /** Returns the extension of {@code leases}. A client or a wrapper reads all keys of the lease. */
  static AttachedKeys of(AsyncLeases leases) {
    if (leases instanceof AttachedKeys own) {
      return own;
    }
    return (id, ranges) ->
        leases
            .timeToLive(id)
            .thenApply(status ->
                status.keys().stream()
                    .anyMatch(key -> ranges.stream().anyMatch(range -> range.contains(key))));
  }

  /**
   * Checks whether a lease has a key in one of {@code ranges}. A member does not read all its keys
   * for that. The future fails with {@link io.replistore.api.error.LeaseNotFoundException} if there
   * is no such lease.
   */
  CompletableFuture<Boolean> hasKeyIn(LeaseId id, List<KeyRange> ranges);
}
