package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.HoldListener;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.job.schedule.JobEvents.Count;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs one scheduled job for the holds of this instance:
 *
 * <pre>
 *   read the record --> adopt it --> wait --> record the start --> call --> record the end
 *                                     | ^___________________________________________|
 *                                     +--> record the hand-over --> release the hold
 * </pre>
 *
 * <p>Each step brings the {@link PartitionSchedules} up to date with the holds, lets the {@link
 * RunDispatcher} start what is due, and sets the {@link StepTimer} for the next step.
 *
 * <p>The state belongs to the host's loop, to which the methods that are not private post.
 */
public final class JobRunner implements HoldListener {
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Ownership ownership;
  private final JobHost host;
  private final Cadence cadence;
  private final InstantSource clock;
  private final FailingOwner failing;
  private final PartitionSchedules partitions;
  private final JobEvents events;
  private final JobStatus status;
  private final RerunRequests reruns;
  private final RunDispatcher dispatcher;
  private final StepTimer timer;

  private final AtomicBoolean isStepPosted = new AtomicBoolean();
  private final CompletableFuture<Void> vacated = new CompletableFuture<>();

  /** The next tick of this instance's own schedule, which it skips if it owns nothing. */
  private Instant ownTick;

  private volatile Instant nextHere;

  private JobRunner(JobSetup setup, InstantSource clock, Cadence cadence) {
    this.ownership = setup.ownership();
    this.host = ownership.host();
    this.cadence = cadence;
    this.clock = clock;
    this.events = new JobEvents(setup.name(), ownership.scope(), host);
    this.failing = new FailingOwner(setup, cadence.period(), events);
    this.partitions = new PartitionSchedules(setup, cadence, clock, events, this::onChange);
    this.status = new JobStatus(setup, cadence, clock, partitions, events);
    this.reruns = new RerunRequests(host, setup.store(), partitions.keys(), this::onChange);
    this.dispatcher =
        new RunDispatcher(
            setup, cadence, clock, partitions, reruns, failing, events, this::step, this::onChange);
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

    host.post(() -> {
      ownership.addListener(this);
      step();
    });
  }

  /** Starts no further run, and then leaves the records as a hand-over does. */
  public void cancel(boolean interrupt) {
    events.close();
    dispatcher.cancel(interrupt);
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

  /** The time until this instance next runs or skips the job. */
  public Duration delay() {
    return Duration.between(clock.instant(), nextHere);
  }

  @Override
  public void onChange() {
    if (isStepPosted.compareAndSet(false, true)) {
      host.post(this::step);
    }
  }

  @Override
  public CompletableFuture<?> beforeRelease(Hold hold) {
    return CompletableFuture.completedFuture(hold).thenComposeAsync(this::release, host::post);
  }

  private CompletableFuture<Boolean> release(Hold hold) {
    onHoldEnded(); // A step must report the outcome of this write.
    return partitions.release(hold);
  }

  @Override
  public void onHoldEnded() {
    timer.wake();
  }

  @Override
  public boolean wantsAnotherOwner() {
    return !dispatcher.isCancelled() && failing.wantsAnotherOwner();
  }

  @Override
  public void onSteppedBack() {
    failing.onSteppedBack();
    onChange();
  }

  private void step() {
    isStepPosted.set(false);
    timer.cancel();
    if (dispatcher.isCancelled()) {
      if (!dispatcher.hasOpenRuns()) {
        var _ =
            partitions
                .releaseAll()
                .thenRun(() -> ownership.removeListener(this))
                .thenRun(() -> vacated.complete(null));
      } else if (!dispatcher.isWithScheduler()) {
        // Asynchronous runs may overlap, and their executor may have discarded one.
        timer.runInstead(dispatcher.untilOverlap(), () -> vacated.complete(null));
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
    // Read before holds(): if ownership has settled, that list is complete.
    boolean isSettling = ownership.isSettling();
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
    if (!dispatcher.isWithScheduler() && !ownership.isPaused()) {
      switch (dispatcher.dispatch(active, now)) {
        case NOTHING_DUE ->
            wake = Times.min(wake, dispatcher.nextStart(active, now).orElse(ownTick));
        case REJECTED -> wake = now.plus(PAUSE);
        case DISPATCHED -> {}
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
    return !dispatcher.isWithScheduler()
        && !dispatcher.hasOpenRuns()
        && !ownership.isPaused()
        && !failing.isAbsent()
        && !reruns.hasPending()
        && partitions.isSettled(active)
        && events.isSettled();
  }
}
