package io.replistore.spring.internal.jobs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Spring's handle of a job. As with any periodic task, it completes only by being cancelled. */
final class JobFuture extends CompletableFuture<Object> implements ScheduledFuture<Object> {
  private final Supplier<Duration> delay;
  private final Consumer<Boolean> onCancel;

  /**
   * @param onCancel receives whether to interrupt a run
   */
  JobFuture(Supplier<Duration> delay, Consumer<Boolean> onCancel) {
    this.delay = delay;
    this.onCancel = onCancel;
  }

  /** The handle of a job that never runs. Spring shows no next execution for it. */
  static JobFuture idle() {
    return new JobFuture(() -> Duration.ZERO, interrupt -> {});
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    onCancel.accept(mayInterruptIfRunning);
    return super.cancel(mayInterruptIfRunning);
  }

  @Override
  public long getDelay(TimeUnit unit) {
    return unit.convert(delay.get());
  }

  @Override
  public int compareTo(Delayed other) {
    return other == this
        ? 0
        : Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
  }
}
