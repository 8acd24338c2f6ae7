package io.replistore.raft.fault;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.lease.Leases;
import io.replistore.core.recipes.Proxies;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A lease that a client has granted and renews by itself. A session of the store would grant its
 * own and keep it alive for as long as the process lives, so nothing would ever be lost by a client
 * that walks away. Here it gets this lease, only asks whether it is still there, and never ends it.
 */
record LentLease(ReplicatedStore store, LeaseId id) {
  /** The store, on which every session lives on this lease. */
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

  /** A {@code target} of which one method answers something else. */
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
