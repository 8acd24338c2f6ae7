package io.replistore.core.internal.recipes.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * Grants the leases of sessions. A grant that timed out may still be applied, so the next grant
 * with the same TTL reuses its ID. However often the callers retry, an overloaded cluster then gets
 * one lease per session instead of one per attempt.
 */
final class SessionGrants {
  /** How many IDs wait for a retry. Older ones are dropped, and their leases, if any, expire. */
  private static final int INDETERMINATE_MAX = 1_024;

  /** Oldest first. */
  @GuardedBy("this")
  private final Deque<Grant> indeterminate = new ArrayDeque<>();

  private record Grant(LeaseId id, Duration ttl) {}

  /** The two requests that a grant may need. */
  private record Requests(
      Function<Grant, CompletableFuture<Lease>> grant,
      Function<LeaseId, CompletableFuture<Lease>> keepAlive) {}

  /** Grants a lease that lives for at least {@code ttl} from this call. Does not block. */
  CompletableFuture<Lease> grant(AsyncLeases leases, Duration ttl) {
    return grant(new Requests(g -> leases.grant(g.id, g.ttl), leases::keepAlive), ttl);
  }

  /** The same on the caller's thread: the returned future is already complete. */
  CompletableFuture<Lease> grant(Leases leases, Duration ttl) {
    return grant(
        new Requests(
            g -> CompletableFuture.completedFuture(leases.grant(g.id, g.ttl)),
            id -> CompletableFuture.completedFuture(leases.keepAlive(id))),
        ttl);
  }

  private CompletableFuture<Lease> grant(Requests requests, Duration ttl) {
    Optional<Grant> earlier = takeIndeterminate(ttl);
    return earlier.isPresent() ? retry(requests, earlier.get()) : grantNew(requests, ttl);
  }

  private CompletableFuture<Lease> grantNew(Requests requests, Duration ttl) {
    Grant grant =
        new Grant(LeaseId.of(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)), ttl);
    return Futures.of(() -> requests.grant.apply(grant))
        .whenComplete((lease, failure) -> {
          if (failure != null && Futures.cause(failure) instanceof IndeterminateException) {
            addIndeterminate(grant);
          }
        });
  }

  private CompletableFuture<Lease> retry(Requests requests, Grant grant) {
    return Futures.of(() -> requests.grant.apply(grant))
        .exceptionallyCompose(failure ->
            // An earlier attempt was applied at an unknown time, so the TTL must start again.
            Futures.cause(failure) instanceof LeaseExistsException
                ? requests.keepAlive.apply(grant.id)
                : CompletableFuture.failedFuture(failure))
        .exceptionallyCompose(failure -> {
          Throwable cause = Futures.cause(failure);
          if (cause instanceof LeaseNotFoundException) {
            return grantNew(requests, grant.ttl); // It expired between the two requests.
          }
          if (RequestFailures.isRetryable(cause)) {
            addIndeterminate(grant);
          }
          return CompletableFuture.failedFuture(failure);
        });
  }

  private synchronized Optional<Grant> takeIndeterminate(Duration ttl) {
    Optional<Grant> found = indeterminate.stream().filter(g -> g.ttl.equals(ttl)).findFirst();
    found.ifPresent(indeterminate::remove);
    return found;
  }

  private synchronized void addIndeterminate(Grant grant) {
    if (indeterminate.size() == INDETERMINATE_MAX) {
      indeterminate.removeFirst();
    }
    indeterminate.addLast(grant);
  }
}
