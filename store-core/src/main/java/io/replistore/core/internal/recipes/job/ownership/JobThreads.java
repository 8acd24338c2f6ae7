package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The clock by which jobs fall due, and the threads that manage them.
 *
 * @param loop runs tasks that never block
 * @param blocking runs tasks that wait for the store
 * @param isInline whether there are no threads, so that all tasks run when the clock is advanced
 * @param onClose ends the threads that belong to the jobs alone
 */
public record JobThreads(
    Ticker ticker, Executor loop, Executor blocking, boolean isInline, Runnable onClose) {

  /** The clock and the threads of a store. */
  public static JobThreads of(RecipeContext context) {
    boolean isInline = context.async().isInline();
    // Without threads, a job runs when the test advances the clock, and not inside any write.
    Executor blocking = isInline ? tasksOf(context.ticker()) : context::runBlocking;
    return new JobThreads(context.ticker(), context.own(), blocking, isInline, () -> {});
  }

  /** The system clock and separate threads, whatever the store uses. */
  public static JobThreads system() {
    SystemTicker ticker = new SystemTicker("replistore-jobs");
    // Never shut down, because a run can return after the close. Its threads end when idle.
    Executor blocking =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreadFactory.numbered("replistore-jobs-io-"));
    return new JobThreads(ticker, tasksOf(ticker), blocking, false, ticker::close);
  }

  private static Executor tasksOf(Ticker ticker) {
    return task -> ticker.schedule(Duration.ZERO, task);
  }
}
