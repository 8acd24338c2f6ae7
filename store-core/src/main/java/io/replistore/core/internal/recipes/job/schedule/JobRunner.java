package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.recipes.job.RerunRequest;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.HoldListener;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.job.schedule.JobEvents.Count;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one scheduled job for the holds of this instance:
 *
 * <pre>
 *   read the record --> adopt it --> wait --> record the start --> call --> record the end
 *                                     | ^___________________________________________|
 *                                     +--> record the hand-over --> release the hold
 * </pre>
 *
 * <p>The state belongs to the host's loop, to which the methods that are not private post.
 */
public final class JobRunner implements HoldListener, RunListener {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration REPEAT_PAUSE = Duration.ofSeconds(5);

  /** A wait for the store of up to a failover does not count as the run's own time. */
  private static final Duration FAILOVER = Duration.ofSeconds(5);

  /** An executor can discard a rerun silently, and regular runs must not wait for it forever. */
  private static final Duration RERUN_QUEUED_MAX = Duration.ofMinutes(1);

  private final JobTask task;
  private final Ownership ownership;
  private final JobHost host;
  private final Cadence cadence;
  private final InstantSource clock;
  private final JobExecutor executor;
  private final FailingOwner failing;
  private final PartitionSchedules partitions;
  private final JobEvents events;
  private final JobStatus status;
  private final RerunRequests reruns;
  private final StepTimer timer;

  private final AtomicBoolean isStepPosted = new AtomicBoolean();
  private final CompletableFuture<Void> vacated = new CompletableFuture<>();

  private boolean isWithScheduler;
  private int openRuns;

  /** Reruns and regular runs take turns, so that neither starves the other. */
  private boolean wasRerunLast;

  /**
   * A scheduler that starts a thread per run lets runs overlap, but a backlog must not cause that.
   */
  private long overlapFromNanos;

  /** The next tick of this instance's own schedule, which it skips if it owns nothing. */
  private Instant ownTick;

  private volatile Instant nextHere;
  private volatile @Nullable Future<?> submitted;

  private volatile boolean isCancelled;

  private JobRunner(JobSetup setup, InstantSource clock, Cadence cadence) {
    this.executor = setup.executor();
    this.task = setup.task();
    this.ownership = setup.ownership();
    this.host = ownership.host();
    this.cadence = cadence;
    this.clock = clock;
    this.events = new JobEvents(setup.name(), ownership.scope(), host);
    this.failing = new FailingOwner(setup, cadence.period(), events);
    this.partitions = new PartitionSchedules(setup, cadence, clock, events, this::onChange);
    this.status = new JobStatus(setup, cadence, clock, partitions, events);
    this.reruns = new RerunRequests(host, setup.store(), partitions.keys(), this::onChange);
    this.timer = new StepTimer(host, clock, reruns, this::step, this::onChange);
    this.nextHere = cadence.after(clock.instant());
    this.ownTick = nextHere;
  }

  /** A job with fixed due times on {@code clock}. */
  public static JobRunner ticking(JobSetup setup, Ticks ticks, InstantSource clock) {
    return new JobRunner(setup, clock, new CronCadence(ticks, clock.instant(), setup.catchUp()));
  }

  /** A plain job with an interval. */
  public static JobRunner every(JobSetup setup, Duration period) {
    InstantSource clock = setup.ownership().host().clock();
    return new JobRunner(
        setup, clock, IntervalCadence.every(period, clock.instant(), setup.catchUp()));
  }

  /** A {@code @Scheduled} method with a fixed delay or rate. */
  public static JobRunner interval(
      JobSetup setup, Duration period, boolean isFixedDelay, Duration initialDelay) {

    InstantSource clock = setup.ownership().host().clock();
    return new JobRunner(
        setup,
        clock,
        new IntervalCadence(period, isFixedDelay, clock.instant(), initialDelay, setup.catchUp()));
  }

  public void start() {

    host.post(
        () -> {
          ownership.addListener(this);
          step();
        });
  }

  /** Starts no further run, and then leaves the records as a hand-over does. */
  public void cancel(boolean interrupt) {
    events.close();
    isCancelled = true;
    Future<?> running = submitted;
    if (interrupt && running != null) {
      running.cancel(true);
    }
    onChange();
  }

  /**
   * Completes after {@link #cancel}, when another runner of this instance may take the job over.
   */
  public CompletableFuture<?> vacated() {
    return vacated;
  }

  public JobStatus status() {
    return status;
  }

  JobTask task() {
    return task;
  }

  /** The time until this instance next runs or skips the job. */
  public Duration delay() {
    return Duration.between(clock.instant(), nextHere);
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

  @Override
  public void onChange() {
    if (isStepPosted.compareAndSet(false, true)) {
      host.post(this::step);
    }
  }

  @Override
  public CompletableFuture<?> beforeRelease(Hold hold) {
    return onLoop(
        () -> {
          onHoldEnded(); // A step must report the outcome of this write.
          return partitions.release(hold);
        });
  }

  @Override
  public void onHoldEnded() {
    timer.wake();
  }

  @Override
  public boolean wantsAnotherOwner() {
    return !isCancelled && failing.wantsAnotherOwner();
  }

  @Override
  public void onSteppedBack() {
    failing.onSteppedBack();
    onChange();
  }

  /** A run has returned. {@code failure} is what one of its calls threw, outside an outage. */
  void onRunOver(boolean hasSucceeded, @Nullable Throwable failure) {
    host.post(
        () -> {
          if (hasSucceeded) {
            failing.onSucceeded();
          } else if (failure != null) {
            failing.onFailed(failure);
          }
        });
  }

  private CompletableFuture<Boolean> onLoop(Supplier<CompletableFuture<Boolean>> action) {
    return CompletableFuture.completedFuture(action).thenComposeAsync(Supplier::get, host::post);
  }

  private void step() {
    isStepPosted.set(false);
    timer.cancel();
    if (isCancelled) {
      if (openRuns == 0) {
        CompletableFuture<?> unused =
            partitions
                .releaseAll()
                .thenRun(() -> ownership.removeListener(this))
                .thenRun(() -> vacated.complete(null));
      } else if (!isWithScheduler) {
        // Asynchronous runs may overlap, and their executor may have discarded one.
        Duration wait = Duration.ofNanos(Math.max(0, overlapFromNanos - host.nanos()));
        timer.runInstead(wait, () -> vacated.complete(null));
      }
      return;
    }
    Duration sleep = StepTimer.SLEEP_MAX;
    try {
      sleep = advance(partitions.now());
    } finally {
      events.report();
      timer.schedule(sleep);
    }
  }

  /** Does what is due, and returns the time until more may be. */
  private Duration advance(Instant now) {
    boolean isSettling = ownership.isSettling(); // first, so that it holds for the list
    List<Hold> holds = ownership.holds();
    List<PartitionSchedule> active = partitions.update(holds, isSettling);
    failing.review(active, !holds.isEmpty());
    Instant wake = now.plus(active.size() < holds.size() ? PAUSE : StepTimer.SLEEP_MAX);
    if (holds.isEmpty() && !ownTick.isAfter(now) && !ownership.mayOwnSoon()) {
      events.add(Count.SKIPPED);
    }
    ownTick = cadence.after(now);
    nextHere =
        active.stream()
            .map(partition -> partition.plan().startAt())
            .reduce(Times::min)
            .orElse(ownTick);
    reruns.poll(active);
    if (!isWithScheduler && !ownership.isPaused()) {
      Predicate<PartitionSchedule> isDue = partition -> !startOf(partition, now).isAfter(now);
      active.stream().filter(isDue).forEach(partitions::settleDowntime);
      List<PartitionSchedule> due = active.stream().filter(isDue).toList();
      Map<PartitionSchedule, RerunRequest> requested =
          wasRerunLast && !due.isEmpty() ? Map.of() : reruns.ready(active);
      if (!requested.isEmpty()) {
        dispatchRerun(new Rerun(host, partitions, cadence, events, requested), active);
      } else if (due.isEmpty()) {
        wake =
            Times.min(
                wake,
                active.stream()
                    .map(partition -> startOf(partition, now))
                    .reduce(Times::min)
                    .orElse(ownTick));
      } else if (!dispatch(due, now)) {
        wake = now.plus(PAUSE);
      }
    }
    events.logMissed();
    Instant next = Times.min(nextHere, ownTick);
    if (next.isAfter(now.plus(StepTimer.REST_MIN))
        && active.size() == holds.size()
        && isSettled(active)) {
      timer.allowRestUntil(next);
    }
    return Duration.between(now, wake);
  }

  /** Whether nothing is in progress whose end only a later step would notice. */
  private boolean isSettled(List<PartitionSchedule> active) {
    return !isWithScheduler
        && openRuns == 0
        && !ownership.isPaused()
        && !failing.isAbsent()
        && !reruns.hasPending()
        && partitions.isSettled(active)
        && events.isSettled();
  }

  private Instant startOf(PartitionSchedule partition, Instant now) {
    Instant planned = partition.isRerunning() ? Times.NEVER : partition.plan().startAt();
    return partition.hasOpenRuns()
        ? Times.max(planned, now.plusNanos(overlapFromNanos - host.nanos()))
        : planned;
  }

  private boolean dispatch(List<PartitionSchedule> due, Instant now) {
    Map<PartitionSchedule, NextRun> calls = new LinkedHashMap<>();
    due.forEach(partition -> calls.put(partition, cadence.onDue(partition.plan(), now)));
    DueRun run = new DueRun(this, this, calls);
    long begun = host.nanos();
    if (!submit(run, () -> planNext(due, run, begun))) {
      return false;
    }
    wasRerunLast = false;
    calls.forEach(
        (partition, plan) -> {
          partitions.plan(
              partition,
              plan,
              "this instance waited for the store, was paused or busy, or its clock was set");
          partition.dispatched();
        });
    Instant first = due.get(0).plan().due();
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
    CompletableFuture<?> unused =
        rerun
            .over()
            .thenAccept(
                isComplete -> {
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
    openRuns--;
    onChange();
  }

  private boolean submit(DueRun run, Runnable onReady) {
    try {
      submitted =
          executor.submit(
              run::run,
              cadence.isFixedDelay(),
              failure ->
                  host.post(
                      () -> {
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
    onChange();
  }

  private void planNext(List<PartitionSchedule> dispatched, DueRun run, long begunNanos) {
    Instant now = partitions.now();
    Duration took =
        Duration.ofNanos(
            host.nanos() - begunNanos - Math.min(run.storeWait().toNanos(), FAILOVER.toNanos()));
    for (PartitionSchedule partition : dispatched) {
      if (partition.schedulerFreed() && !isCancelled && ownership.admits(partition.hold)) {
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
    step();
  }

  boolean mayStart(PartitionSchedule partition, NextRun plan) {
    return !isCancelled
        && ownership.admits(partition.hold)
        && !clock.instant().isAfter(plan.deadline());
  }

  @Override
  public CompletableFuture<Boolean> onStart(PartitionSchedule partition, Instant due) {
    CompletableFuture<Boolean> recorded = onLoop(() -> partitions.start(partition, due));
    return partitions.isSampled() ? CompletableFuture.completedFuture(true) : recorded;
  }

  @Override
  public void onEnd(PartitionSchedule partition, Instant due, Outcome outcome, boolean wasCalled) {

    host.post(
        () -> {
          partitions.end(partition, due, outcome);
          if (outcome == Outcome.INTERRUPTED && partition.record().isLastDueAt(due)) {
            Instant now = partitions.now();
            partition.interrupted(
                NextRun.catchingUp(due, cadence.catchUp)
                    .notBefore(Times.min(now.plus(REPEAT_PAUSE), cadence.following(due, now))));
          }
        });
  }

  @Override
  public void onOver(Map<PartitionSchedule, NextRun> calls, Set<PartitionSchedule> started) {

    host.post(
        () -> {
          calls.forEach(
              (partition, plan) -> {
                partition.ended();
                if (!started.contains(partition)) {
                  onNotStarted(partition, plan);
                }
              });
          openRuns--;
          onChange();
        });
  }

  private void onNotStarted(PartitionSchedule partition, NextRun plan) {
    boolean isRepeated =
        partition.record().isUnfinished() && !partitions.now().isAfter(plan.deadline());
    boolean isPassedOn =
        (isCancelled || !ownership.admits(partition.hold)) && !partition.isOvertaken(plan.due());
    if (isPassedOn || isRepeated) {
      events.add(Count.SKIPPED);
    } else {
      partitions.miss(partition, plan.due());
    }
  }
}
