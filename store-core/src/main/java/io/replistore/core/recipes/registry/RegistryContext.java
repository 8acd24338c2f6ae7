package io.replistore.core.recipes.registry;

import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Ticker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * What the registry needs besides a store.
 *
 * @param sessions opens a session without blocking
 * @param attempts shared by all registries of the store
 * @param listeners calls listeners of the application
 * @param own runs the library's own tasks, which may block on a request
 * @param ticker schedules retries
 */
public record RegistryContext(
    Function<SessionOptions, CompletableFuture<Session>> sessions,
    AttemptQueue attempts,
    Executor listeners,
    Executor own,
    Ticker ticker) {

  /** Runs {@code task} on a thread that may block. The task is dropped if the store is closing. */
  void callLater(Runnable task) {
    Tasks.executeOrRetry(own, ticker, task, () -> {});
  }
}
