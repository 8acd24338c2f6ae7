package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.core.internal.recipes.job.ownership.FencedRun;
import io.replistore.core.internal.recipes.job.ownership.JobBody;
import io.replistore.core.internal.recipes.job.ownership.RunFailures;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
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
 * One scheduled run, with a call for each partition that is due. The job's executor calls {@link
 * #run}, that calls its {@link JobTask}, and the task comes back to {@link #execute}.
 */
public final class DueRun {
  private final RunDispatcher dispatcher;
  private final RunListener listener;
  private final Map<PartitionSchedule, NextRun> calls;
  private final Set<PartitionSchedule> started = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isClaimed = new AtomicBoolean();
  private final AtomicLong storeNanos = new AtomicLong();
  private volatile boolean hasSucceeded;
  private volatile @Nullable Throwable failure;
  private volatile boolean isWithdrawn;

  DueRun(RunDispatcher dispatcher, RunListener listener, Map<PartitionSchedule, NextRun> calls) {
    this.dispatcher = dispatcher;
    this.listener = listener;
    this.calls = calls;
  }

  /** How long it has waited for its records. */
  Duration storeWait() {
    return Duration.ofNanos(storeNanos.get());
  }

  void run() {
    if (isWithdrawn
        || calls.entrySet().stream()
            .noneMatch(call -> dispatcher.mayStart(call.getKey(), call.getValue()))) {
      discard();
      return;
    }
    boolean mayFollow = false;
    try {
      mayFollow = dispatcher.task().call(this); // An asynchronous method is executed later.
    } finally {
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

  /**
   * Makes the calls on this thread, and throws the first failure.
   *
   * @return false if no call was made, because the holds were lost just before
   */
  public boolean execute(Duration timeout, JobBody body) throws Throwable {
    if (isClaimed.getAndSet(true)) {
      if (!isWithdrawn) {
        dispatcher.ownership().call(null, timeout, body); // Outer advice retries the call.
      }
      return true;
    }
    RunFailures failures = new RunFailures(dispatcher.ownership(), timeout);
    try {
      calls.forEach((partition, plan) -> {
        if (dispatcher.mayStart(partition, plan)) {
          failures.attempt(partition.hold, run -> call(partition, plan.due(), run, body));
        }
      });
    } finally {
      dispatcher.onRunOver(hasSucceeded, failure);
      listener.onOver(calls, started);
    }
    failures.throwFirst();
    return !started.isEmpty();
  }

  private void call(PartitionSchedule partition, Instant due, FencedRun run, JobBody body)
      throws Throwable {
    if (!awaitStart(partition, due)) {
      listener.onEnd(partition, due, Outcome.INTERRUPTED, false);
      return;
    }
    started.add(partition);
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    var _ =
        outcome.thenAccept(how -> {
          dispatcher
              .events()
              .add(how == Outcome.SUCCEEDED ? JobEvents.Count.RAN : JobEvents.Count.FAILED);
          listener.onEnd(partition, due, how, true);
        });
    // As in the record, so that a repeated run sees the same due time.
    run.bind(
        () -> {
          dispatcher.onDueTimeRead();
          return due.truncatedTo(ChronoUnit.MILLIS);
        },
        () -> outcome.complete(outcomeOf(run, Outcome.INTERRUPTED)));
    try {
      body.run(run);
      outcome.complete(outcomeOf(run, Outcome.SUCCEEDED));
      hasSucceeded = hasSucceeded || outcome.join() == Outcome.SUCCEEDED;
    } catch (Throwable e) {
      outcome.complete(
          outcomeOf(
              run, dispatcher.catchesUp() && isOutage(e) ? Outcome.INTERRUPTED : Outcome.FAILED));
      if (outcome.join() == Outcome.FAILED && !isOutage(e)) {
        failure = e;
      }
      throw e;
    }
  }

  private boolean awaitStart(PartitionSchedule partition, Instant due) {
    long begun = dispatcher.ownership().host().nanos();
    try {
      CompletableFuture<Boolean> recorded = listener.onStart(partition, due);
      if (!recorded.isDone() && dispatcher.ownership().host().threads().isInline()) {
        // A retry needs the clock, which stands still during a run. With a leader it will succeed.
        return dispatcher.hasLeader();
      }
      return recorded.get(2 * RecordWriter.RETRY_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    } finally {
      storeNanos.addAndGet(dispatcher.ownership().host().nanos() - begun);
    }
  }

  /** A method that returns normally after an interrupt or a failed guard has not done its work. */
  private static Outcome outcomeOf(FencedRun run, Outcome undisturbed) {
    if (run.isTimedOut()) {
      return Outcome.TIMED_OUT;
    }
    return run.isInterrupted() || !run.hold().isHeld() ? Outcome.INTERRUPTED : undisturbed;
  }

  private static boolean isOutage(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .anyMatch(RequestFailures::isUnreached);
  }
}
