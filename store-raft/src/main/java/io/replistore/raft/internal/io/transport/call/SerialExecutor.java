package io.replistore.raft.internal.io.transport.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Runs tasks one after the other, in their order, on a shared pool. */
final class SerialExecutor implements Executor {
  private final Executor pool;

  @GuardedBy("tasks")
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

  @GuardedBy("tasks")
  private boolean running;

  SerialExecutor(Executor pool) {
    this.pool = pool;
  }

  /**
   * Runs {@code task}, which must not throw, after all earlier tasks.
   *
   * @throws RejectedExecutionException if the pool rejects it; the task is dropped
   */
  @Override
  public void execute(Runnable task) {
    synchronized (tasks) {
      tasks.add(task);
      if (running) {
        return;
      }
      try {
        pool.execute(this::drain);
        running = true;
      } catch (RejectedExecutionException e) {
        tasks.clear();
        throw e;
      }
    }
  }

  /** Whether all tasks have ended. */
  boolean isIdle() {
    synchronized (tasks) {
      return !running && tasks.isEmpty();
    }
  }

  private void drain() {
    for (Runnable task = next(); task != null; task = next()) {
      task.run();
    }
  }

  private @Nullable Runnable next() {
    synchronized (tasks) {
      Runnable task = tasks.poll();
      running = task != null;
      return task;
    }
  }
}
