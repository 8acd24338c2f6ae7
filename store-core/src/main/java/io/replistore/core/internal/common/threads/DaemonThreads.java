package io.replistore.core.internal.common.threads;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Creates and closes pools of daemon threads that start on demand and exit when idle. A pool
 * rejects a task if it is shut down or if {@link #TASKS_MAX} tasks are already queued.
 */
public final class DaemonThreads {
  /** How long closing waits for tasks that are running. */
  public static final Duration CLOSE_WAIT = Duration.ofSeconds(10);

  private static final Log log = Slf4jLog.of(DaemonThreads.class);

  /** The queue capacity of a pool. Further tasks are rejected, which the caller must handle. */
  static final int TASKS_MAX = 50_000;

  private DaemonThreads() {}

  /** A pool of at most {@code size} threads, called {@code name} with a number. */
  public static ExecutorService pool(String name, int size) {
    return pool(name, size, () -> {});
  }

  /**
   * A pool whose threads call {@code gate} before each task. The gate may block and must not throw.
   */
  public static ExecutorService pool(String name, int size, Runnable gate) {
    return new DaemonPool(name, size, TASKS_MAX, gate);
  }

  /**
   * Shuts {@code pool} down and waits up to {@link #CLOSE_WAIT} for its tasks to finish and its
   * threads to exit. A thread of the pool itself does not wait. On timeout, or if the caller is
   * interrupted, the threads are interrupted and queued tasks are dropped. An interrupt does not
   * end the wait, and its flag is preserved.
   */
  public static void close(ExecutorService pool) {
    close(pool, Deadline.inRealTime(CLOSE_WAIT));
  }

  /**
   * Closes {@code pools} within one {@link #CLOSE_WAIT}. Their queued tasks still run if the caller
   * was interrupted before.
   */
  public static void closeAll(List<ExecutorService> pools) {
    pools.forEach(ExecutorService::shutdown);
    boolean interrupted = Thread.interrupted();
    Deadline deadline = Deadline.inRealTime(CLOSE_WAIT);
    pools.forEach(pool -> close(pool, deadline));
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static void close(ExecutorService pool, Deadline deadline) {
    pool.shutdown();
    if (isInside(pool)) {
      return;
    }
    boolean interrupted = false;
    while (true) {
      try {
        if (!pool.awaitTermination(deadline.leftNanos(), TimeUnit.NANOSECONDS)) {
          pool.shutdownNow();
          log.warn("an application callback is still running after close pool={}", pool);
        }
        break;
      } catch (InterruptedException e) {
        pool.shutdownNow();
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether the caller is a thread of {@code pool}. */
  public static boolean isInside(ExecutorService pool) {
    return pool instanceof DaemonPool own && own.isInside();
  }
}
