package io.replistore.spring.internal.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.recipes.runtime.ManagedWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and drains the work of one bean. It outlives the instances of that bean, which may be
 * created late or be replaced by a refresh. Thread-safe.
 */
final class WorkerLifecycle implements SmartLifecycle {
  private final String name;
  private final Supplier<List<WorkerLifecycle>> all;
  private final ThreadFactory threads;

  @GuardedBy("this")
  private final List<ManagedWork> adopted = new ArrayList<>();

  /** The work that has not run yet. */
  @GuardedBy("this")
  private final List<ManagedWork> unstarted = new ArrayList<>();

  @GuardedBy("this")
  private boolean isRunning;

  /** Null unless a drain has begun since the last start. */
  @GuardedBy("this")
  private @Nullable CompletableFuture<Void> drained;

  @GuardedBy("this")
  private int phase = JobLifecycle.PHASE;

  /**
   * @param name its own name as a bean
   * @param all the life cycles of all workers of the context
   */
  WorkerLifecycle(String name, Supplier<List<WorkerLifecycle>> all, ThreadFactory threads) {
    this.threads = threads;
    this.name = name;
    this.all = all;
  }

  String name() {
    return name;
  }

  synchronized void adopt(ManagedWork work) {
    adopted.removeIf(ManagedWork::isClosed);
    unstarted.removeIf(ManagedWork::isClosed);
    adopted.add(work);
    if (isRunning && drained == null) {
      work.resume();
    } else {
      unstarted.add(work);
    }
  }

  synchronized boolean hasOpenWork() {
    return !adopted.stream().allMatch(ManagedWork::isClosed);
  }

  /** Starts the work that waits for its phase. */
  synchronized void startEarly() {
    unstarted.forEach(ManagedWork::resume);
    unstarted.clear();
  }

  synchronized void raisePhase(int least) {
    phase = Math.max(phase, least);
  }

  @Override
  public synchronized void start() {
    isRunning = true;
    drained = null;
    unstarted.clear();
    adopted.forEach(ManagedWork::resume);
  }

  @Override
  public void stop() {
    drainPhase().join();
  }

  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?> over = drainPhase().whenComplete((none, failure) -> callback.run());
    // Spring stops a dependency in the same phase without waiting for the callback.
    if (getPhase() > JobLifecycle.PHASE) {
      over.join();
    }
  }

  /** The workers of a phase drain at once, to fit into one {@code timeout-per-shutdown-phase}. */
  private CompletableFuture<Void> drainPhase() {
    for (WorkerLifecycle other : all.get()) {
      if (other.getPhase() == getPhase()) {
        var _ = other.drain();
      }
    }
    synchronized (this) {
      isRunning = false;
      return drain();
    }
  }

  private synchronized CompletableFuture<Void> drain() {
    if (drained == null) {
      Executor ownThread = task -> threads.newThread(task).start();
      drained =
          CompletableFuture.allOf(
              adopted.stream()
                  .map(work -> CompletableFuture.runAsync(work::pause, ownThread))
                  .toArray(CompletableFuture<?>[]::new));
    }
    return drained;
  }

  @Override
  public synchronized boolean isRunning() {
    return isRunning;
  }

  @Override
  public synchronized int getPhase() {
    return phase;
  }
}
