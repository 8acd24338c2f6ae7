package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a task on each notification, one run at a time. Any number of notifications that arrive
 * while a run is scheduled or in progress cause a single further run. There is no queue, and the
 * last run sees the newest state.
 */
public final class CoalescingTask {
  private final Executor executor;
  private final Runnable task;

  /** The calls of {@link #signal} since the current run began; zero if no run is pending. */
  private final AtomicInteger signals = new AtomicInteger();

  /** Runs {@code task}, which must not throw, on {@code executor}. */
  public CoalescingTask(Executor executor, Runnable task) {
    this.executor = executor;
    this.task = task;
  }

  /**
   * Requests a run. If the executor rejects it because the store is closing, the task runs on this
   * thread. The caller must not hold a lock.
   */
  public void signal() {
    if (signals.getAndIncrement() == 0) {
      Tasks.executeOrRun(executor, this::run);
    }
  }

  private void run() {
    int seen;
    do {
      seen = signals.get();
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        if (mustRunNextInline(seen)) {
          run();
        }
        throw e;
      }
    } while (mustRunNextInline(seen));
  }

  /**
   * Whether more than {@code seen} notifications arrived and the executor cannot take the next run.
   */
  private boolean mustRunNextInline(int seen) {
    return signals.addAndGet(-seen) != 0 && !Tasks.isTaken(executor, this::run);
  }
}
