package io.replistore.core.recipes.partition;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.core.threads.ElasticPool;
import io.replistore.core.threads.ListenerCall;
import io.replistore.core.threads.Tasks;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a participant's listener: in order for each partition, and concurrently for different ones.
 * Assignments and the other calls each have a bounded number of threads, so a large group leaves
 * threads to other listeners, and a hand-over never waits for the start of another partition.
 * Thread-safe.
 */
final class ListenerCalls {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  /** The most threads of one lane. */
  static final int CONCURRENCY = ElasticPool.BLOCKED_MAX / 4;

  private final Lane assignments = new Lane();
  private final Lane others = new Lane();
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

  /** Runs tasks in order, on at most {@link #CONCURRENCY} threads of the executor. */
  private final class Lane {
    @GuardedBy("this")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private int threads;

    void execute(Runnable task) {
      synchronized (this) {
        if (threads == CONCURRENCY) {
          waiting.add(task);
          return;
        }
        threads++;
      }
      Tasks.executeOrRun(executor, () -> runAndContinue(task));
    }

    /** Each call is a task of its own, unless the store is closed and its threads are gone. */
    private void runAndContinue(Runnable first) {
      first.run();
      for (Runnable task = next(); task != null && !submit(task); task = next()) {
        task.run();
      }
    }

    private boolean submit(Runnable task) {
      try {
        executor.execute(() -> runAndContinue(task));
        return true;
      } catch (RejectedExecutionException e) {
        return false;
      }
    }

    private synchronized @Nullable Runnable next() {
      Runnable task = waiting.poll();
      if (task == null) {
        threads--;
      }
      return task;
    }
  }

  /** Exceptions of {@code call} are logged. */
  void add(int partition, Consumer<PartitionListener> call) {
    add(others, partition, call);
  }

  void addAssignment(int partition, Consumer<PartitionListener> call) {
    add(assignments, partition, call);
  }

  private void add(Lane lane, int partition, Consumer<PartitionListener> call) {
    CompletableFuture<Void> returned = new CompletableFuture<>();
    CompletableFuture<Void> before =
        Objects.requireNonNullElse(last.put(partition, returned), DONE);
    CompletableFuture<?> unused =
        before.thenRun(
            () ->
                lane.execute(
                    () -> {
                      run(partition, call);
                      last.remove(partition, returned);
                      returned.complete(null);
                    }));
  }

  private void run(int partition, Consumer<PartitionListener> call) {
    boolean wasCalling = isInsideListener();
    isCalling.set(true);
    ListenerCall.run(
        "the listener of group " + group + (partition < 0 ? "" : ", partition " + partition + ","),
        () -> call.accept(listener));
    isCalling.set(wasCalling);
  }

  boolean isInsideListener() {
    return isCalling.get();
  }

  /** Completes when the calls that were added so far have returned. */
  CompletableFuture<Void> returned() {
    return CompletableFuture.allOf(last.values().toArray(CompletableFuture<?>[]::new));
  }
}
