package io.replistore.core.internal.common.time;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The monotonic clock of the system, with one daemon thread for scheduled tasks, which ends when
 * the ticker is closed. Changes of the wall clock have no influence on it.
 */
public final class SystemTicker implements Ticker, AutoCloseable {
  private static final Log log = Slf4jLog.of(SystemTicker.class);
  // The executor compares times by their difference, which must not overflow.
  private static final long DELAY_NANOS_MAX = Long.MAX_VALUE / 2;

  private final ScheduledThreadPoolExecutor executor;
  private final DaemonThreadFactory factory;

  /** Starts the thread {@code threadName} when something is first scheduled. */
  public SystemTicker(String threadName) {
    // A task may schedule its successor while the clock is being closed; that is not an error.
    ThreadPoolExecutor.DiscardPolicy whenClosed = new ThreadPoolExecutor.DiscardPolicy();
    factory = DaemonThreadFactory.named(threadName);
    executor = new ScheduledThreadPoolExecutor(1, factory, whenClosed);
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long epochMillis() {
    return System.currentTimeMillis();
  }

  /** {@inheritDoc} After {@link #close}, tasks are accepted but never run. */
  @Override
  public Timer schedule(Duration delay, Runnable task) {
    long delayNanos = Math.min(Nanos.of(delay), DELAY_NANOS_MAX);
    Future<?> future = executor.schedule(() -> runLogged(task), delayNanos, TimeUnit.NANOSECONDS);
    return () -> future.cancel(false);
  }

  private static void runLogged(Runnable task) {
    // The executor would swallow what the task throws.
    try {
      task.run();
    } catch (RuntimeException e) {
      log.error("a scheduled task failed", e);
    } catch (Error e) {
      ThreadFailures.ofThread().report(e);
      log.error("a scheduled task failed", e);
    }
  }

  /**
   * Ends the thread. Tasks that have not begun never run. Waits for a task that is running, unless
   * that task is the caller. The task is not interrupted, because an interrupt would close the
   * files that it uses.
   */
  @Override
  public void close() {
    executor.shutdown();
    if (!factory.isInside()) {
      awaitEnd();
    }
  }

  private void awaitEnd() {
    boolean interrupted = false;
    boolean ended = false;
    while (!ended) {
      try {
        ended = executor.awaitTermination(10, TimeUnit.SECONDS);
        if (!ended) {
          log.warn("waiting for a scheduled task to end");
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
