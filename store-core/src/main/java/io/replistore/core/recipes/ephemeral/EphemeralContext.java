package io.replistore.core.recipes.ephemeral;

import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.core.recipes.session.RecipeContext;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * What ephemeral keys need besides a store.
 *
 * @param sessions opens a session without blocking
 * @param attempts shared by all ephemeral keys of the store
 * @param ttl the TTL of keys that set none
 */
public record EphemeralContext(
    Function<SessionOptions, CompletableFuture<Session>> sessions,
    AttemptQueue attempts,
    RecipeContext recipes,
    Duration ttl) {

  Ticker ticker() {
    return recipes.ticker();
  }

  /** Runs {@code task} on a thread that may block. The task is dropped if the store is closing. */
  void callLater(Runnable task) {
    Tasks.executeOrRetry(recipes.own(), ticker(), task, () -> {});
  }
}
