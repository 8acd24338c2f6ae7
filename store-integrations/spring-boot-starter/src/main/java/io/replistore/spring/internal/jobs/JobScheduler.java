package io.replistore.spring.internal.jobs;

import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.job.schedule.JobRunner;
import io.replistore.core.internal.recipes.job.schedule.JobSetup;
import io.replistore.core.internal.recipes.job.schedule.Ticks;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.ClassUtils;

/**
 * Stands between {@code @Scheduled} and the application's scheduler. It turns the task of an
 * annotated method into a {@link JobRunner}, and passes all other tasks on.
 */
record JobScheduler(TaskScheduler target, JobCatalog catalog) implements TaskScheduler {
  @Override
  public Clock getClock() {
    return target.getClock();
  }

  @Override
  public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    ScheduledFuture<?> job =
        trigger.getClass() == CronTrigger.class
            ? start(task, (call, setup) -> cron(call, setup, trigger)).orElse(null)
            : null;
    return job != null ? job : target.schedule(task, trigger);
  }

  /** Ticks follow the scheduler's clock, unless the application has chosen that of the store. */
  private static JobRunner cron(SpringTask task, JobSetup setup, Trigger trigger) {
    Clock clock = task.clock();
    JobHost host = setup.ownership().host();
    InstantSource time = host.threads().isInline() ? host::now : clock;
    return JobRunner.ticking(setup, new CronTicks(trigger, clock.getZone()), time);
  }

  private record CronTicks(Trigger trigger, ZoneId defaultZone) implements Ticks {
    @Override
    public @Nullable Instant after(Instant time) {
      return trigger.nextExecution(new SimpleTriggerContext(Clock.fixed(time, defaultZone)));
    }

    @Override
    public String toString() {
      return "cron " + trigger;
    }
  }

  /** A task that runs once belongs to this instance's start, so it has no record. */
  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
    return target.schedule(jobOf(task).map(this::onlyIfOwned).orElse(task), startTime);
  }

  private Runnable onlyIfOwned(SpringTask job) {
    return job.inPlaceOfTask(() -> {
      if (catalog.runsSchedules()
          && catalog.ownershipOf(job.method()).filter(Ownership::awaitHold).isPresent()) {
        job.runnable().run();
      }
    });
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
    return startInterval(task, until(startTime), period, false)
        .orElseGet(() -> target.scheduleAtFixedRate(task, startTime, period));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return startInterval(task, () -> Duration.ZERO, period, false)
        .orElseGet(() -> target.scheduleAtFixedRate(task, period));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, Instant startTime, Duration delay) {
    return startInterval(task, until(startTime), delay, true)
        .orElseGet(() -> target.scheduleWithFixedDelay(task, startTime, delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return startInterval(task, () -> Duration.ZERO, delay, true)
        .orElseGet(() -> target.scheduleWithFixedDelay(task, delay));
  }

  private Supplier<Duration> until(Instant time) {
    return () -> Duration.between(getClock().instant(), time);
  }

  /** The scheduler rejects a period of zero itself. */
  private Optional<ScheduledFuture<?>> startInterval(
      Runnable task, Supplier<Duration> initialDelay, Duration period, boolean isFixedDelay) {
    return period.isZero()
        ? Optional.empty()
        : start(
            task,
            (job, setup) -> JobRunner.interval(setup, period, isFixedDelay, initialDelay.get()));
  }

  private Optional<ScheduledFuture<?>> start(
      Runnable task, BiFunction<SpringTask, JobSetup, JobRunner> create) {
    return jobOf(task)
        .flatMap(job ->
            catalog.runsSchedules()
                ? catalog.jobs().schedule(job, catalog.definitionOf(job.method()), create)
                : Optional.of(JobFuture.idle()));
  }

  private Optional<SpringTask> jobOf(Runnable task) {
    ScheduledMethodRunnable call = SpringInternals.methodOf(task);
    if (call == null || !(call.getTarget() instanceof Advised proxy)) {
      return Optional.empty();
    }

    Class<?> type = AopProxyUtils.ultimateTargetClass(proxy);
    Method method = AopUtils.getMostSpecificMethod(call.getMethod(), type);
    if (JobMethods.annotationOf(method) == null
        || JobMethods.schedules(method).isEmpty()
        || catalog.isDisabled(method)) {
      return Optional.empty();
    }
    RunCarrier.addTo(proxy);
    return Optional.of(new SpringTask(target, task, ClassUtils.getUserClass(type), method));
  }
}
