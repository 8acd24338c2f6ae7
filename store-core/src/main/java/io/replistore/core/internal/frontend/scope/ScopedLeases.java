package io.replistore.core.internal.frontend.scope;

import io.replistore.api.KeyRange;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.internal.LeaseTimeouts;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseList;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.lease.Leases;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Leases belong to the whole store, but only their keys inside the scope are visible. */
record ScopedLeases(Leases leases, NamespacedResponses responses, Restriction restriction)
    implements Leases, LeaseTimeouts {
  @Override
  public Lease grant(Duration ttl) {
    restriction.checkChange("grant");
    return leases.grant(ttl);
  }

  @Override
  public Lease grant(LeaseId id, Duration ttl) {
    restriction.checkChange("grant");
    return leases.grant(id, ttl);
  }

  @Override
  public LeaseRevoked revoke(LeaseId id) {
    restriction.checkChange("revoke");
    return NamespacedResponses.result(
        () -> leases.revoke(id, responses.prefix().whole(KeyRange.all())),
        UnaryOperator.identity(),
        failure -> rejection(failure, restriction));
  }

  /** Converts the failure of revoking a lease that has keys outside of the namespace. */
  static StoreException rejection(StoreException failure, Restriction restriction) {
    return failure instanceof LeaseKeysOutsideException ? restriction.rejection("revoke") : failure;
  }

  @Override
  public LeaseRevoked revoke(LeaseId id, KeyRange within) {
    restriction.checkChange("revoke");
    return NamespacedResponses.result(
        () -> leases.revoke(id, responses.prefix().whole(within)),
        UnaryOperator.identity(),
        failure -> rejection(failure, within));
  }

  /** Rewrites the failure to name the range that the caller passed. */
  static StoreException rejection(StoreException failure, KeyRange within) {
    return failure instanceof LeaseKeysOutsideException outside
        ? new LeaseKeysOutsideException(outside.lease(), within)
        : failure;
  }

  @Override
  public Lease keepAlive(LeaseId id) {
    restriction.checkChange("keepAlive");
    return leases.keepAlive(id);
  }

  @Override
  public LeaseStatus timeToLive(LeaseId id) {
    return responses.of(() -> leases.timeToLive(id), responses::lease);
  }

  @Override
  public LeaseStatus timeToLiveWithoutKeys(LeaseId id) {
    return responses.of(() -> leases.timeToLiveWithoutKeys(id), responses::lease);
  }

  @Override
  public LeaseList list() {
    return leases.list();
  }

  @Override
  public Leases withTimeout(Duration timeout) {
    return new ScopedLeases(LeaseTimeouts.of(leases).withTimeout(timeout), responses, restriction);
  }

  /** The calls of {@link ScopedLeases} as futures. */
  record Async(AsyncLeases leases, NamespacedResponses responses, Restriction restriction)
      implements AsyncLeases, AttachedKeys {
    @Override
    public CompletableFuture<Lease> grant(Duration ttl) {
      return restriction.change("grant", () -> leases.grant(ttl));
    }

    @Override
    public CompletableFuture<Lease> grant(LeaseId id, Duration ttl) {
      return restriction.change("grant", () -> leases.grant(id, ttl));
    }

    @Override
    public CompletableFuture<LeaseRevoked> revoke(LeaseId id) {
      return restriction.change(
          "revoke",
          () ->
              NamespacedResponses.future(
                  () -> leases.revoke(id, responses.prefix().whole(KeyRange.all())),
                  UnaryOperator.identity(),
                  failure -> ScopedLeases.rejection(failure, restriction)));
    }

    @Override
    public CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within) {
      return restriction.change(
          "revoke",
          () ->
              NamespacedResponses.future(
                  () -> leases.revoke(id, responses.prefix().whole(within)),
                  UnaryOperator.identity(),
                  failure -> ScopedLeases.rejection(failure, within)));
    }

    @Override
    public CompletableFuture<Lease> keepAlive(LeaseId id) {
      return restriction.change("keepAlive", () -> leases.keepAlive(id));
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLive(LeaseId id) {
      return responses.later(() -> leases.timeToLive(id), responses::lease);
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLiveWithoutKeys(LeaseId id) {
      return responses.later(() -> leases.timeToLiveWithoutKeys(id), responses::lease);
    }

    @Override
    public CompletableFuture<Boolean> hasKeyIn(LeaseId id, List<KeyRange> ranges) {
      return AttachedKeys.of(leases).hasKeyIn(id, responses.prefix().whole(ranges));
    }
  }
}
