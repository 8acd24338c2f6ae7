package io.replistore.core.internal.recipes.ephemeral;

import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * What ephemeral keys need besides a store.
 *
 * @param open opens a session on the caller's thread
 * @param sessions opens a session without blocking
 * @param isKept whether a session of this store renews a lease
 * @param precedesOpen whether a revision had been written when this member opened
 * @param attempts shared by all ephemeral keys of the store
 * @param ttl the TTL of keys that set none
 */
public record EphemeralContext(
    Function<SessionOptions, Session> open,
    Function<SessionOptions, CompletableFuture<Session>> sessions,
    Predicate<LeaseId> isKept,
    LongPredicate precedesOpen,
    AttemptQueue attempts,
    RecipeContext recipes,
    Duration ttl) {

  /** Without a safety margin, because the key is not a lock. */
  static SessionOptions sessionFor(RegistrationOptions key) {
    return SessionOptions.DEFAULT.ttl(key.ttl()).safetyMargin(Duration.ZERO);
  }

  Ticker ticker() {
    return recipes.ticker();
  }

  /** Whether a key on {@code lease} may be that of a crashed process, which will expire. */
  boolean mayBeAbandoned(LeaseId lease) {
    return !lease.equals(LeaseId.NONE) && !isKept.test(lease);
  }

  /** Runs {@code task} on a thread that may block. The task is dropped if the store is closing. */
  void callLater(Runnable task) {
    Tasks.executeOrRetry(recipes.own(), ticker(), task, () -> {});
  }
}
