package io.replistore.core.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.core.OwnThread;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What the contracts of recipes share: they hold for any store, through any of its members. */
public abstract class ManyClientsContract {
  /** Longer than anything takes; nothing waits for it unless it fails. */
  protected static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The store as client {@code number} sees it: another member for each, if there are several. */
  protected abstract ReplicatedStore store(int number);

  /** The recipes as client {@code number} sees them. */
  protected final Coordination client(int number) {
    return store(number).coordination();
  }

  /** Runs {@code task} for so many clients at the same time, and gives what each of them gave. */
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
