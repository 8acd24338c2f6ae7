package io.replistore.gateway.service.flow;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs blocking tasks after a delay. If all threads are busy, they wait for one.
 *
 * @param timer schedules tasks
 * @param blocking runs them
 */
public record DelayedExecutor(ScheduledExecutorService timer, Executor blocking) {
  private static final int BUSY_MILLIS = 100;

  /** Runs {@code task} after the delay, unless the gateway is closed first. */
  public void in(long millis, Runnable task) {
    try {
      var _ = timer.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      // The gateway is being closed.
    }
  }

  private void run(Runnable task) {
    try {
      blocking.execute(task);
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      in(BUSY_MILLIS, task);
    }
  }
}
