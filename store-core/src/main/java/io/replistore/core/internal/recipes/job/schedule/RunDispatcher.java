package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.recipes.job.RerunRequest;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Submits the regular runs and the reruns of one job to its executor, one at a time, and counts the
 * runs that are not over yet. The state belongs to the host's loop. Any thread may call {@link
 * #cancel}, {@link #isCancelled} and the methods that a {@link DueRun} uses.
 */
final class RunDispatcher {
  /** A wait for the store of up to a failover does not count as the run's own time. */
  private static final Duration FAILOVER = Duration.ofSeconds(5);

  /** An executor can discard a rerun silently, and regular runs must not wait for it forever. */
  private static final Duration RERUN_QUEUED_MAX = Duration.ofMinutes(1);

  /** What {@link #dispatch} has done. */
  enum Result {
    NOTHING_DUE,

    /** A regular run was submitted, or a rerun was attempted. */
    DISPATCHED,

    /** A run is still due: the executor has rejected it, or it waits for a leader. */
    REJECTED
  }

  private final JobTask task;
  private final JobExecutor executor;
  private final Ownership ownership;
  private final JobHost host;
  private final Cadence cadence;
  private final InstantSource clock;
  private final PartitionSchedules partitions;
  private final RerunRequests reruns;
  private final FailingOwner failing;
  private final JobEvents events;
  private final RegularRuns regular;
  private final Runnable step;
  private final Runnable postStep;

  private boolean isWithScheduler;
  private int openRuns;

  /** Reruns and regular runs take turns, so that neither starves the other. */
  private boolean wasRerunLast;

  /**
   * A scheduler that starts a thread per run lets runs overlap, but a backlog must not cause that.
   */
  private long overlapFromNanos;

  private volatile @Nullable Future<?> submitted;
  private volatile boolean isCancelled;

  /**
   * {@code step} runs the {@link JobRunner}'s next step at once, and {@code postStep} queues it.
   */
  RunDispatcher(
      JobSetup setup,
      Cadence cadence,
      InstantSource clock,
      PartitionSchedules partitions,
      RerunRequests reruns,
      FailingOwner failing,
      JobEvents events,
      Runnable step,
      Runnable postStep) {
    this.task = setup.task();
    this.executor = setup.executor();
    this.ownership = setup.ownership();
    this.host = ownership.host();
    this.cadence = cadence;
    this.clock = clock;
    this.partitions = partitions;
    this.reruns = reruns;
    this.failing = failing;
    this.events = events;
    this.regular =
        new RegularRuns(host, partitions, cadence, events, this::keeps, this::onRunClosed);
    this.step = step;
    this.postStep = postStep;
  }

  /** Lets no further call start. */
  void cancel(boolean interrupt) {
    isCancelled = true;
    Future<?> running = submitted;
    if (interrupt && running != null) {
      running.cancel(true);
    }
  }

  boolean isCancelled() {
    return isCancelled;
  }

  /** Whether the executor is not yet ready for the next run. */
  boolean isWithScheduler() {
    return isWithScheduler;
  }

  /** An asynchronous run stays open after the executor is ready again. */
  boolean hasOpenRuns() {
    return openRuns != 0;
  }

  /** The time until the next run may overlap an open run. */
  Duration untilOverlap() {
    return Duration.ofNanos(Math.max(0, overlapFromNanos - host.nanos()));
  }

  /** Submits one run: a requested rerun, or a regular run for all partitions that are due. */
  Result dispatch(List<PartitionSchedule> active, Instant now) {
    Predicate<PartitionSchedule> isDue = partition -> !startOf(partition, now).isAfter(now);
    active.stream().filter(isDue).forEach(partitions::settleDowntime);
    List<PartitionSchedule> due = active.stream().filter(isDue).toList();
    Map<PartitionSchedule, RerunRequest> requested =
        wasRerunLast && !due.isEmpty() ? Map.of() : reruns.ready(active);
    boolean needsRecord = !requested.isEmpty() || (!due.isEmpty() && !partitions.isSampled());
    // Inside a run, this wait would block the thread that advances the clock.
    if (needsRecord && host.threads().isInline() && !hasLeader()) {
      return Result.REJECTED;
    }
    if (!requested.isEmpty()) {
      dispatchRerun(new Rerun(host, partitions, cadence, events, requested), active);
      return Result.DISPATCHED;
    }
    if (due.isEmpty()) {
      return Result.NOTHING_DUE;
    }
    return dispatchRegular(due, now) ? Result.DISPATCHED : Result.REJECTED;
  }

  /** The earliest time at which a regular run may start. */
  Optional<Instant> nextStart(List<PartitionSchedule> active, Instant now) {
    return active.stream().map(partition -> startOf(partition, now)).reduce(Times::min);
  }

  private Instant startOf(PartitionSchedule partition, Instant now) {
    Instant planned = partition.isRerunning() ? Times.NEVER : partition.plan().startAt();
    return partition.hasOpenRuns()
        ? Times.max(planned, now.plusNanos(overlapFromNanos - host.nanos()))
        : planned;
  }

  private boolean dispatchRegular(List<PartitionSchedule> due, Instant now) {
    Map<PartitionSchedule, NextRun> calls = new LinkedHashMap<>();
    due.forEach(partition -> calls.put(partition, cadence.onDue(partition.plan(), now)));
    DueRun run = new DueRun(this, regular, calls);
    long begun = host.nanos();
    if (!submit(run, () -> planNext(due, run, begun))) {
      return false;
    }
    wasRerunLast = false;
    calls.forEach((partition, plan) -> {
      partitions.plan(
          partition,
          plan,
          "this instance waited for the store, was paused or busy, or its clock was set");
      partition.dispatched();
    });
    Instant first = due.getFirst().plan().due();
    Duration period = Times.bounded(Duration.between(first, cadence.following(first, first)));
    // Slightly less, or the timer's lateness would add up over runs that always overlap.
    overlapFromNanos = begun + period.minus(period.dividedBy(10)).toNanos();
    return true;
  }

  private void dispatchRerun(Rerun rerun, List<PartitionSchedule> active) {
    Map<PartitionSchedule, NextRun> calls = rerun.calls();
    DueRun run = new DueRun(this, rerun, calls);
    wasRerunLast = true;
    if (!submit(run, this::onSchedulerReady)) {
      return;
    }
    calls.keySet().forEach(PartitionSchedule::rerunDispatched);
    Subscription expiry = host.after(RERUN_QUEUED_MAX, run::withdraw);
    var _ =
        rerun
            .over()
            .thenAccept(isComplete -> {
              expiry.close();
              calls.keySet().forEach(PartitionSchedule::rerunEnded);
              afterRerun(active, isComplete);
            });
  }

  /** The ticks that have fallen due meanwhile run late, as after a hand-over. */
  private void afterRerun(List<PartitionSchedule> delayed, boolean isComplete) {
    Instant now = partitions.now();
    delayed.stream()
        .filter(partition -> !partition.plan().due().isAfter(now))
        .forEach(partition -> partition.planned(partition.plan().asBacklog(true)));
    if (!isComplete) {
      reruns.postpone();
    }
    onRunClosed();
  }

  private void onRunClosed() {
    openRuns--;
    postStep.run();
  }

  private boolean submit(DueRun run, Runnable onReady) {
    try {
      submitted =
          executor.submit(
              run::run,
              cadence.isFixedDelay(),
              failure ->
                  host.post(() -> {
                    failure.ifPresent(this::end);
                    onReady.run();
                  }));
    } catch (RejectedExecutionException e) {
      events.onRejected();
      return false;
    }
    events.onAccepted();
    isWithScheduler = true;
    openRuns++;
    return true;
  }

  /** The scheduler's error handler has thrown, which ends any periodic task. */
  private void end(Throwable failure) {
    events.onEnded(failure);
    isCancelled = true;
    postStep.run();
  }

  private void planNext(List<PartitionSchedule> dispatched, DueRun run, long begunNanos) {
    Instant now = partitions.now();
    Duration took =
        Duration.ofNanos(
            host.nanos() - begunNanos - Math.min(run.storeWait().toNanos(), FAILOVER.toNanos()));
    for (PartitionSchedule partition : dispatched) {
      if (partition.schedulerFreed() && keeps(partition)) {
        // A slow run, as in a cold JVM, must not cost the ticks that this instance has inherited.
        boolean isNextInherited =
            partition.plan().isBacklog()
                && !cadence.after(partition.plan().due()).isAfter(partition.since);
        partitions.advance(
            partition,
            cadence.afterRun(partition.plan().due(), isNextInherited ? Duration.ZERO : took, now));
      }
    }
    onSchedulerReady();
  }

  private void onSchedulerReady() {
    isWithScheduler = false;
    step.run();
  }

  /** Whether this instance continues to run the job for {@code partition}. */
  private boolean keeps(PartitionSchedule partition) {
    return !isCancelled && ownership.admits(partition.hold);
  }

  boolean mayStart(PartitionSchedule partition, NextRun plan) {
    return keeps(partition) && !clock.instant().isAfter(plan.deadline());
  }

  boolean hasLeader() {
    return host.store().cluster().leader().isPresent();
  }

  JobTask task() {
    return task;
  }

  JobEvents events() {
    return events;
  }

  Ownership ownership() {
    return ownership;
  }

  void onDueTimeRead() {
    partitions.onDueTimeRead();
  }

  boolean catchesUp() {
    return !cadence.catchUp.isZero();
  }

  /** A run has returned. {@code failure} is what one of its calls threw, outside an outage. */
  void onRunOver(boolean hasSucceeded, @Nullable Throwable failure) {
    host.post(() -> {
      if (hasSucceeded) {
        failing.onSucceeded();
      } else if (failure != null) {
        failing.onFailed(failure);
      }
    });
  }
}
