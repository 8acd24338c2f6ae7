package io.replistore.core.internal.recipes.job.schedule;

import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The threads on which the runs of one job start. */
public interface JobExecutor {
  /**
   * Runs {@code work} once, and calls {@code onReady} when the next run may be planned: after
   * {@code work}, or at once if each run gets a thread.
   *
   * @param onReady gets the exception that ends the job, if there is one
   * @return what interrupts the run; null if nothing does
   * @throws RejectedExecutionException if the threads were shut down, or are overloaded
   */
  @Nullable Future<?> submit(
      Runnable work, boolean isFixedDelay, Consumer<Optional<Throwable>> onReady);
}
