package io.replistore.spring.internal.jobs.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.spring.internal.jobs.ownership.FencedRun;
import io.replistore.spring.internal.jobs.ownership.JobBody;
import io.replistore.spring.internal.jobs.ownership.RunFailures;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One scheduled run, with a call for each partition that is due. The scheduler calls {@link #run},
 * that calls Spring's task, and the bean's proxy comes back to {@link #execute}.
 */
public final class DueRun {
  private static final ThreadLocal<@Nullable DueRun> ENTERING = new ThreadLocal<>();

  /** Keeps Spring from reporting a success if the hold was lost just before the call. */
  private static final class RunSkipped extends RuntimeException {
    private static final long serialVersionUID = 1;

    RunSkipped() {
      super("the run has moved to another instance", null, false, false);
    }
  }

  private final ScheduledJob job;
  private final RunListener listener;
  private final Map<Slot, Plan> calls;
  private final Set<Slot> started = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isClaimed = new AtomicBoolean();
  private final AtomicLong storeNanos = new AtomicLong();
  private volatile @Nullable Thread schedulerThread;
  private volatile boolean isWithdrawn;

  DueRun(ScheduledJob job, RunListener listener, Map<Slot, Plan> calls) {
    this.job = job;
    this.listener = listener;
    this.calls = calls;
  }

  /** The run for which this thread calls {@code method}; null if the application calls it. */
  public static @Nullable DueRun take(Method method) {
    DueRun run = ENTERING.get();
    if (run == null || !run.job.task().method().getName().equals(method.getName())) {
      return null;
    }
    ENTERING.remove();
    return run;
  }

  /** How long it has waited for its records. */
  Duration storeWait() {
    return Duration.ofNanos(storeNanos.get());
  }

  void run() {
    if (isWithdrawn
        || calls.entrySet().stream()
            .noneMatch(call -> job.mayStart(call.getKey(), call.getValue()))) {
      discard();
      return;
    }
    boolean mayFollow = false;
    schedulerThread = Thread.currentThread();
    ENTERING.set(this);
    try {

      job.task().runnable().run();
      mayFollow = ENTERING.get() == null; // An asynchronous method is executed later.
    } catch (RunSkipped e) {
      // It was only meant for Spring's observation.
    } finally {
      ENTERING.remove();
      schedulerThread = null;
      if (!mayFollow) {
        discard();
      }
    }
  }

  /** As {@link #discard}, for a run that an executor may still have in its queue. */
  void withdraw() {
    if (!isClaimed.get()) {
      isWithdrawn = true;
      discard();
    }
  }

  /** Ends it, unless it is being executed. */
  private void discard() {
    if (!isClaimed.getAndSet(true)) {
      listener.onOver(calls, started);
    }
  }

  /** Makes the calls on this thread, and throws the first failure. */
  public void execute(Duration timeout, JobBody body) throws Throwable {
    if (isClaimed.getAndSet(true)) {
      if (!isWithdrawn) {
        job.ownership().call(null, timeout, body); // Outer advice retries the call.
      }
      return;
    }
    RunFailures failures = new RunFailures(job.ownership(), timeout);
    try {
      calls.forEach(
          (slot, plan) -> {
            if (job.mayStart(slot, plan)) {
              failures.attempt(slot.hold, run -> call(slot, plan.due(), run, body));
            }
          });
    } finally {
      listener.onOver(calls, started);
    }
    failures.throwFirst();
    if (started.isEmpty() && schedulerThread == Thread.currentThread()) {
      throw new RunSkipped();
    }
  }

  private void call(Slot slot, Instant due, FencedRun run, JobBody body) throws Throwable {
    if (!awaitStart(slot, due)) {
      listener.onEnd(slot, due, Outcome.INTERRUPTED, false);
      return;
    }
    started.add(slot);
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    CompletableFuture<?> unused =
        outcome.thenAccept(
            how -> {
              job.status()
                  .events()
                  .add(how == Outcome.SUCCEEDED ? JobEvents.Count.RAN : JobEvents.Count.FAILED);
              listener.onEnd(slot, due, how, true);
            });
    // As in the record, so that a repeated run sees the same due time.
    run.bind(
        () -> {
          job.onDueTimeRead();
          return due.truncatedTo(ChronoUnit.MILLIS);
        },
        () -> outcome.complete(outcomeOf(run, Outcome.INTERRUPTED)));
    try {
      body.run(run);
      outcome.complete(outcomeOf(run, Outcome.SUCCEEDED));
    } catch (Throwable e) {
      outcome.complete(
          outcomeOf(run, job.catchesUp() && isOutage(e) ? Outcome.INTERRUPTED : Outcome.FAILED));
      throw e;
    }
  }

  private boolean awaitStart(Slot slot, Instant due) {
    long begun = System.nanoTime();
    try {
      return listener
          .onStart(slot, due)
          .get(2 * RecordWriter.RETRY_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    } finally {
      storeNanos.addAndGet(System.nanoTime() - begun);
    }
  }

  /** A method that returns normally after an interrupt or a failed guard has not done its work. */
  private static Outcome outcomeOf(FencedRun run, Outcome undisturbed) {
    if (run.isTimedOut()) {
      return Outcome.TIMED_OUT;
    }
    return run.isInterrupted() || !run.hold().isHeld() ? Outcome.INTERRUPTED : undisturbed;
  }

  private static boolean isOutage(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .anyMatch(RequestFailures::isUnreached);
  }
}
