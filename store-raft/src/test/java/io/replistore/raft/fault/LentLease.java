package io.replistore.raft.fault;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.lease.Leases;
import io.replistore.core.internal.recipes.Proxies;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A lease that a client grants and renews itself. A normal session would grant its own lease and
 * renew it as long as the process lives, so a client that disappears would never lose anything.
 * Here the session gets the client's lease, only checks that it still exists, and never revokes it.
 */
record LentLease(ReplicatedStore store, LeaseId id) {
  /** A view of the store in which every session uses this lease. */
  ReplicatedStore asStore() {
    Leases leases = replace(Leases.class, store.leases(), "grant", this::status);
    AsyncStore async =
        replace(AsyncStore.class, store.async(), "leases", () -> asLeases(store.async().leases()));
    return replace(
        ReplicatedStore.class,
        replace(ReplicatedStore.class, store, "leases", () -> leases),
        "async",
        () -> async);
  }

  private Lease status() {
    return lease(store.leases().timeToLive(id));
  }

  private static Lease lease(LeaseStatus status) {
    return new Lease(status.header(), status.id(), status.granted());
  }

  private AsyncLeases asLeases(AsyncLeases leases) {
    return replace(
        AsyncLeases.class,
        replace(
            AsyncLeases.class,
            leases,
            "keepAlive",
            () -> leases.timeToLive(id).thenApply(LentLease::lease)),
        "revoke",
        () -> CompletableFuture.completedFuture(null));
  }

  /** A proxy of {@code target} in which one method is replaced. */
  private static <T> T replace(Class<T> type, T target, String replaced, Supplier<?> response) {
    return Proxies.of(
        type,
        target,
        (method, arguments) ->
            method.getName().equals(replaced)
                ? response.get()
                : Proxies.call(target, method, arguments));
  }
}
