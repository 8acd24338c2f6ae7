package io.replistore.core.internal.common.threads;

import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Submits tasks that must not be lost, because a caller may be waiting for them. */
public final class Tasks {
  /** The retry delay after thread creation has failed. */
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private Tasks() {}

  /**
   * Runs {@code task} on {@code executor}, or on this thread if the store is closing or no thread
   * can be created. A caller may still be waiting for the task.
   */
  public static void executeOrRun(Executor executor, Runnable task) {
    if (!isTaken(executor, task)) {
      task.run();
    }
  }

  /**
   * Submits {@code task} to {@code executor} and returns whether the executor will run it. If not,
   * the caller must. For loops that would otherwise recurse on each iteration.
   */
  public static boolean isTaken(Executor executor, Runnable task) {
    AtomicBoolean isDecided = new AtomicBoolean();
    try {
      executor.execute(() -> {
        if (isDecided.compareAndSet(false, true)) {
          task.run();
        }
      });
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      // A pool that fails to start a thread may have put the task into its queue before.
      return !isDecided.compareAndSet(false, true);
    }
  }

  /**
   * Runs {@code task} on {@code executor}, retrying while no thread can be created. For tasks that
   * must not run on this thread and that nothing else would restart.
   *
   * @param whenEnded runs on this thread instead if the executor was shut down with the store
   */
  public static void executeOrRetry(
      Executor executor, Ticker ticker, Runnable task, Runnable whenEnded) {
    Runnable once = onlyOnce(task);
    try {
      executor.execute(once);
    } catch (RejectedExecutionException e) {
      whenEnded.run();
    } catch (OutOfMemoryError e) {
      ticker.schedule(
          Backoff.jittered(RETRY_DELAY), () -> executeOrRetry(executor, ticker, once, whenEnded));
    }
  }

  /** Wraps {@code action} so that it runs at most once. */
  public static Runnable onlyOnce(Runnable action) {
    AtomicBoolean isDone = new AtomicBoolean();
    return () -> {
      if (isDone.compareAndSet(false, true)) {
        action.run();
      }
    };
  }
}
