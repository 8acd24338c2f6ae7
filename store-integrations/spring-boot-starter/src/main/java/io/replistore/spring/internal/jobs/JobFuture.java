package io.replistore.spring.internal.jobs;

import io.replistore.core.recipes.job.schedule.JobRunner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Spring's handle of a job. As with any periodic task, it completes only by being cancelled. */
final class JobFuture extends CompletableFuture<Object> implements ScheduledFuture<Object> {
  private final JobRunner job;
  private final Runnable onCancel;

  JobFuture(JobRunner job, Runnable onCancel) {
    this.job = job;
    this.onCancel = onCancel;
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    job.cancel(mayInterruptIfRunning);
    onCancel.run();
    return super.cancel(mayInterruptIfRunning);
  }

  @Override
  public long getDelay(TimeUnit unit) {
    return unit.convert(job.delay());
  }

  @Override
  public int compareTo(Delayed other) {
    return other == this
        ? 0
        : Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
  }
}
