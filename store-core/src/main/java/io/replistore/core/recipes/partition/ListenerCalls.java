package io.replistore.core.recipes.partition;

import io.replistore.api.coordination.PartitionListener;
import io.replistore.core.threads.ListenerCall;
import io.replistore.core.threads.Tasks;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Calls a participant's listener: in order for each partition, and concurrently for different ones.
 * Thread-safe.
 */
final class ListenerCalls {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final String group;
  private final PartitionListener listener;
  private final Executor executor;

  /** The last call of each partition that has one outstanding. */
  private final Map<Integer, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  private final ThreadLocal<Boolean> isCalling = ThreadLocal.withInitial(() -> false);

  ListenerCalls(String group, PartitionListener listener, Executor executor) {
    this.group = group;
    this.listener = listener;
    this.executor = executor;
  }

  /** Exceptions of {@code call} are logged. */
  void add(int partition, Consumer<PartitionListener> call) {
    CompletableFuture<Void> returned = new CompletableFuture<>();
    CompletableFuture<Void> before =
        Objects.requireNonNullElse(last.put(partition, returned), DONE);
    CompletableFuture<?> unused =
        before.thenRun(
            () ->
                Tasks.executeOrRun(
                    executor,
                    () -> {
                      boolean wasCalling = isInsideListener();
                      isCalling.set(true);
                      ListenerCall.run(
                          "the listener of group "
                              + group
                              + (partition < 0 ? "" : ", partition " + partition + ","),
                          () -> call.accept(listener));
                      isCalling.set(wasCalling);
                      last.remove(partition, returned);
                      returned.complete(null);
                    }));
  }

  boolean isInsideListener() {
    return isCalling.get();
  }

  /** Completes when the calls that were added so far have returned. */
  CompletableFuture<Void> returned() {
    return CompletableFuture.allOf(last.values().toArray(CompletableFuture<?>[]::new));
  }
}
