package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.core.OwnThread;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Base class for recipe contracts that hold for any store, through any of its members. */
public abstract class ManyClientsContract {
  /** A timeout that only a failing test reaches. */
  protected static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The store for client {@code number}. Clients use different members if there are several. */
  protected abstract ReplicatedStore store(int number);

  /** The recipes for client {@code number}. */
  protected final Coordination client(int number) {
    return store(number).coordination();
  }

  /** Runs {@code task} concurrently for that many clients, and returns their results. */
  protected static <T> List<T> together(int clients, IntFunction<T> task) {
    List<CompletableFuture<T>> running =
        IntStream.range(0, clients)
            .mapToObj(number -> OwnThread.call(() -> task.apply(number)))
            .toList();
    return running.stream().map(ManyClientsContract::join).toList();
  }

  private static <T> T join(CompletableFuture<T> future) {
    return future.orTimeout(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
