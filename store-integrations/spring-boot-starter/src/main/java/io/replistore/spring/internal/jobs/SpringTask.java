package io.replistore.spring.internal.jobs;

import io.replistore.core.internal.recipes.job.schedule.DueRun;
import io.replistore.core.internal.recipes.job.schedule.JobExecutor;
import io.replistore.core.internal.recipes.job.schedule.JobTask;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Spring's task for a scheduled method, and the application's scheduler. Runs go through both, so
 * they keep their threads, error handler, observation and entry in {@code scheduledtasks}.
 *
 * @param type the class of the bean
 */
record SpringTask(TaskScheduler scheduler, Runnable runnable, Class<?> type, Method method)
    implements JobTask {
  @Override
  public boolean call(DueRun run) {
    return RunCarrier.carry(run, method, runnable);
  }

  /** Whether it calls {@code bean}, through any proxies. */
  @SuppressWarnings("ReferenceEquality") // Equal beans have separate tasks.
  boolean belongsTo(Object bean) {
    ScheduledMethodRunnable call = SpringInternals.methodOf(runnable);
    return call != null && JobMethods.unproxied(call.getTarget()) == JobMethods.unproxied(bean);
  }

  /** Submits the runs to the scheduler. {@code blocking} waits for its error handler. */
  JobExecutor executor(Executor blocking) {
    return (work, isFixedDelay, onReady) -> submit(work, isFixedDelay, blocking, onReady);
  }

  /** The clock of the scheduler that would run it, which gives a cron trigger its default zone. */
  Clock clock() {
    AtomicReference<Clock> clock = new AtomicReference<>(Clock.system(ZoneId.systemDefault()));
    var _ =
        scheduler.schedule(
            runnable,
            context -> {
              clock.set(context.getClock());
              return null;
            });
    return Objects.requireNonNull(clock.get());
  }

  /**
   * Starts the scheduler's thread, which keeps an application without a web server from exiting.
   */
  @Nullable Future<?> keepSchedulerAlive() {
    Duration rarely = Duration.ofDays(365);
    return scheduler.scheduleWithFixedDelay(
        inPlaceOfTask(() -> {}), Instant.now().plus(rarely), rarely);
  }

  private @Nullable Future<?> submit(
      Runnable work,
      boolean isFixedDelay,
      Executor blocking,
      Consumer<Optional<Throwable>> onReady) {
    CompletableFuture<Optional<Throwable>> ready = new CompletableFuture<>();
    CompletableFuture<Void> failed = new CompletableFuture<>();
    var _ = ready.thenAccept(onReady);
    AtomicBoolean hasRun = new AtomicBoolean();
    Runnable once =
        inPlaceOfTask(() -> {
          try {
            if (!hasRun.getAndSet(true)) {
              work.run();
            }
          } catch (Throwable e) {
            failed.complete(null);
            throw e;
          }
          ready.complete(Optional.empty());
        });
    Future<?> task;
    if (isFixedDelay) {
      // With virtual threads, only tasks of this kind share one thread, and exclude each other.
      Future<?> periodic = scheduler.scheduleWithFixedDelay(once, Duration.ofMillis(20));
      var _ = ready.thenRun(() -> periodic.cancel(false));
      task = periodic;
    } else {
      task =
          scheduler.schedule(
              once,
              context -> {
                if (context.lastScheduledExecution() == null) {
                  return context.getClock().instant();
                }
                ready.complete(Optional.empty());
                return null;
              });
    }
    var _ =
        failed.thenRunAsync(
            () -> ready.complete(Optional.ofNullable(task).flatMap(SpringTask::awaitFailure)),
            blocking);
    return task;
  }

  /** Only the task's future shows whether the error handler has thrown. */
  private static Optional<Throwable> awaitFailure(Future<?> task) {
    try {
      task.get();
    } catch (ExecutionException e) {
      return Optional.ofNullable(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (CancellationException e) {
      // The scheduler has continued with the task, or was shut down.
    }
    return Optional.empty();
  }

  /** Gives {@code work} the task's name, and its qualifier, which selects the scheduler. */
  Runnable inPlaceOfTask(Runnable work) {
    return new SchedulingAwareRunnable() {
      @Override
      public void run() {
        work.run();
      }

      @Override
      public @Nullable String getQualifier() {
        return runnable instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
      }

      @Override
      public String toString() {
        return runnable.toString();
      }
    };
  }
}
