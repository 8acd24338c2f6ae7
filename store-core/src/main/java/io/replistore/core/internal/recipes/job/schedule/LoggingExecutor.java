package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a job on an executor, one run at a time, and logs its failures. */
public record LoggingExecutor(String job, Executor threads, boolean isInline)
    implements JobExecutor {
  private static final Log log = Slf4jLog.of(LoggingExecutor.class);

  /** Runs the job in the call that advances the clock of a store without threads. */
  public static LoggingExecutor inline(String job, JobHost host) {
    return new LoggingExecutor(job, host.threads().blocking(), true);
  }

  @Override
  public @Nullable Future<?> submit(
      Runnable work, boolean isFixedDelay, Consumer<Optional<Throwable>> onReady) {
    if (!Tasks.isTaken(threads, () -> run(work, onReady))) {
      throw new RejectedExecutionException("cannot start a thread for the job");
    }
    return null;
  }

  private void run(Runnable work, Consumer<Optional<Throwable>> onReady) {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      if (isInline && e instanceof AssertionError failed) {
        throw failed; // to the test that advances the clock
      }
      Throwable cause = e instanceof UndeclaredThrowableException ? e.getCause() : e;
      log.warn("a job has failed job={}", MessageText.line(job, 300), cause);
    } finally {
      onReady.accept(Optional.empty());
    }
  }
}
