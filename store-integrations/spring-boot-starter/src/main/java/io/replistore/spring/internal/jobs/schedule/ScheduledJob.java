package io.replistore.spring.internal.jobs.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.recipes.job.RerunRequest;
import io.replistore.core.recipes.job.Times;
import io.replistore.spring.internal.jobs.ownership.Hold;
import io.replistore.spring.internal.jobs.ownership.HoldListener;
import io.replistore.spring.internal.jobs.ownership.JobHost;
import io.replistore.spring.internal.jobs.ownership.Ownership;
import io.replistore.spring.internal.jobs.schedule.JobEvents.Count;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.Trigger;

/**
 * Runs one schedule of one method for the holds of this instance:
 *
 * <pre>
 *   read the record --> adopt it --> wait --> record the start --> call --> record the end
 *                                     | ^___________________________________________|
 *                                     +--> record the hand-over --> release the hold
 * </pre>
 *
 * <p>The state belongs to the host's loop, to which the methods that are not private post.
 */
public final class ScheduledJob implements HoldListener, RunListener {

  /** The wall clock is compared with the monotonic one at least this often. */
  private static final Duration SLEEP_MAX = Duration.ofSeconds(5);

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
  private final Clock clock;
  private final Slots slots;
  private final JobEvents events;
  private final JobStatus status;
  private final RerunRequests reruns;

  private final AtomicBoolean isStepPosted = new AtomicBoolean();

  private Subscription timer = () -> {};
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
  private volatile @Nullable Future<?> keepAlive;
  private volatile boolean isCancelled;

  private ScheduledJob(JobSetup setup, Clock clock, Cadence cadence) {
    this.task = setup.task();
    this.ownership = setup.ownership();
    this.host = ownership.host();
    this.cadence = cadence;
    this.clock = clock;
    this.events = new JobEvents(setup.name(), ownership.scope());
    this.slots = new Slots(setup, cadence, clock, events, this::onChange);
    this.status = new JobStatus(setup, cadence, clock, slots, events);
    this.reruns = new RerunRequests(host, setup.store(), slots.keys(), this::onChange);
    this.nextHere = cadence.after(clock.instant());
    this.ownTick = nextHere;
  }

  public static ScheduledJob cron(JobSetup setup, Trigger trigger) {
    Clock clock = setup.task().clock();
    return new ScheduledJob(setup, clock, new CronCadence(trigger, clock, setup.catchUp()));
  }

  public static ScheduledJob interval(
      JobSetup setup, Duration period, boolean isFixedDelay, Duration initialDelay) {

    Clock clock = Clock.systemUTC();
    return new ScheduledJob(
        setup,
        clock,
        new IntervalCadence(period, isFixedDelay, clock.instant(), initialDelay, setup.catchUp()));
  }

  public void start() {
    keepAlive = task.keepSchedulerAlive();
    host.post(
        () -> {
          ownership.addListener(this);
          step();
        });
  }

  /** Starts no further run, and then leaves the records as a hand-over does. */
  public void cancel(boolean interrupt) {
    isCancelled = true;
    Optional.ofNullable(keepAlive).ifPresent(idle -> idle.cancel(false));
    Future<?> running = submitted;
    if (interrupt && running != null) {
      running.cancel(true);
    }
    onChange();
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
    slots.onDueTimeRead();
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
    return onLoop(() -> slots.release(hold));
  }

  private CompletableFuture<Boolean> onLoop(Supplier<CompletableFuture<Boolean>> action) {
    return CompletableFuture.completedFuture(action).thenComposeAsync(Supplier::get, host::post);
  }

  private void step() {
    isStepPosted.set(false);
    timer.close();
    if (isCancelled) {
      if (openRuns == 0) {
        CompletableFuture<?> unused =
            slots.releaseAll().thenRun(() -> ownership.removeListener(this));
      }
      return;
    }
    Duration sleep = SLEEP_MAX;
    try {
      sleep = advance(slots.now());
    } finally {
      timer = host.after(sleep, this::step);
    }
  }

  /** Does what is due, and returns the time until more may be. */
  private Duration advance(Instant now) {
    boolean isSettling = ownership.isSettling(); // first, so that it holds for the list
    List<Hold> holds = ownership.holds();
    List<Slot> active = slots.update(holds, isSettling);
    Instant wake = now.plus(active.size() < holds.size() ? PAUSE : SLEEP_MAX);
    if (holds.isEmpty() && !ownTick.isAfter(now) && !ownership.mayOwnSoon()) {
      events.add(Count.SKIPPED);
    }
    ownTick = cadence.after(now);
    nextHere = active.stream().map(slot -> slot.plan.startAt()).reduce(Times::min).orElse(ownTick);
    reruns.poll(active);
    if (!isWithScheduler && !ownership.isPaused()) {
      Predicate<Slot> isDue = slot -> !startOf(slot, now).isAfter(now);
      active.stream().filter(isDue).forEach(slots::settleDowntime);
      List<Slot> due = active.stream().filter(isDue).toList();
      Map<Slot, RerunRequest> requested =
          wasRerunLast && !due.isEmpty() ? Map.of() : reruns.ready(active);
      if (!requested.isEmpty()) {
        dispatchRerun(new Rerun(host, slots, cadence, events, requested), active);
      } else if (due.isEmpty()) {
        wake =
            Times.min(
                wake,
                active.stream().map(slot -> startOf(slot, now)).reduce(Times::min).orElse(ownTick));
      } else if (!dispatch(due, now)) {
        wake = now.plus(PAUSE);
      }
    }
    events.logMissed();
    return Duration.between(now, wake);
  }

  private Instant startOf(Slot slot, Instant now) {
    Instant planned = slot.isRerunning ? Times.NEVER : slot.plan.startAt();
    return slot.openRuns == 0
        ? planned
        : Times.max(planned, now.plusNanos(overlapFromNanos - System.nanoTime()));
  }

  private boolean dispatch(List<Slot> due, Instant now) {
    Map<Slot, Plan> calls = new LinkedHashMap<>();
    due.forEach(slot -> calls.put(slot, cadence.onDue(slot.plan, now)));
    DueRun run = new DueRun(this, this, calls);
    long begun = System.nanoTime();
    if (!submit(run, () -> planNext(due, run, begun))) {
      return false;
    }
    wasRerunLast = false;
    calls.forEach(
        (slot, plan) -> {
          slots.plan(
              slot,
              plan,
              "this instance waited for the store, was paused or busy, or its clock was set");
          slot.isDispatched = true;
          slot.lastDispatched = plan.due();
          slot.openRuns++;
        });
    Instant first = due.get(0).plan.due();
    Duration period = Times.bounded(Duration.between(first, cadence.following(first, first)));
    // Slightly less, or the timer's lateness would add up over runs that always overlap.
    overlapFromNanos = begun + period.minus(period.dividedBy(10)).toNanos();
    return true;
  }

  private void dispatchRerun(Rerun rerun, List<Slot> active) {
    Map<Slot, Plan> calls = rerun.calls();
    DueRun run = new DueRun(this, rerun, calls);
    wasRerunLast = true;
    if (!submit(run, this::onSchedulerReady)) {
      return;
    }
    calls.keySet().forEach(slot -> slot.isRerunning = true);
    Subscription expiry = host.after(RERUN_QUEUED_MAX, run::withdraw);
    CompletableFuture<?> unused =
        rerun
            .over()
            .thenAccept(
                isComplete -> {
                  expiry.close();
                  calls.keySet().forEach(slot -> slot.isRerunning = false);
                  afterRerun(active, isComplete);
                });
  }

  /** The ticks that have fallen due meanwhile run late, as after a hand-over. */
  private void afterRerun(List<Slot> delayed, boolean isComplete) {
    Instant now = slots.now();
    delayed.stream()
        .filter(slot -> !slot.plan.due().isAfter(now))
        .forEach(slot -> slot.plan = slot.plan.asBacklog(true));
    if (!isComplete) {
      reruns.postpone();
    }
    openRuns--;
    onChange();
  }

  private boolean submit(DueRun run, Runnable onReady) {
    try {
      submitted =
          task.submit(
              run::run,
              cadence.isFixedDelay(),
              host::offload,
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
    cancel(false);
  }

  private void planNext(List<Slot> dispatched, DueRun run, long begunNanos) {
    Instant now = slots.now();
    Duration took =
        Duration.ofNanos(
            System.nanoTime()
                - begunNanos
                - Math.min(run.storeWait().toNanos(), FAILOVER.toNanos()));
    for (Slot slot : dispatched) {
      if (slot.isDispatched && !isCancelled && ownership.admits(slot.hold)) {
        // A slow run, as in a cold JVM, must not cost the ticks that this instance has inherited.
        boolean isNextInherited =
            slot.plan.isBacklog() && !cadence.after(slot.plan.due()).isAfter(slot.since);
        slots.advance(
            slot, cadence.afterRun(slot.plan.due(), isNextInherited ? Duration.ZERO : took, now));
      }
      slot.isDispatched = false;
    }
    onSchedulerReady();
  }

  private void onSchedulerReady() {
    isWithScheduler = false;
    step();
  }

  boolean mayStart(Slot slot, Plan plan) {
    return !isCancelled && ownership.admits(slot.hold) && !clock.instant().isAfter(plan.deadline());
  }

  @Override
  public CompletableFuture<Boolean> onStart(Slot slot, Instant due) {
    CompletableFuture<Boolean> recorded = onLoop(() -> slots.start(slot, due));
    return slots.isSampled() ? CompletableFuture.completedFuture(true) : recorded;
  }

  @Override
  public void onEnd(Slot slot, Instant due, Outcome outcome, boolean wasCalled) {

    host.post(
        () -> {
          slots.end(slot, due, outcome);
          if (outcome == Outcome.INTERRUPTED && slot.record.isLastDueAt(due)) {
            Instant now = slots.now();
            slot.plan =
                Plan.catchingUp(due, cadence.catchUp)
                    .notBefore(Times.min(now.plus(REPEAT_PAUSE), cadence.following(due, now)));
            slot.isDispatched = false;
          }
        });
  }

  @Override
  public void onOver(Map<Slot, Plan> calls, Set<Slot> started) {

    host.post(
        () -> {
          calls.forEach(
              (slot, plan) -> {
                slot.openRuns--;
                if (!started.contains(slot)) {
                  onNotStarted(slot, plan);
                }
              });
          openRuns--;
          onChange();
        });
  }

  private void onNotStarted(Slot slot, Plan plan) {
    boolean isRepeated = slot.record.isUnfinished() && !slots.now().isAfter(plan.deadline());
    boolean isPassedOn =
        (isCancelled || !ownership.admits(slot.hold)) && !slot.isOvertaken(plan.due());
    if (isPassedOn || isRepeated) {
      events.add(Count.SKIPPED);
    } else {
      slots.miss(slot, plan.due());
    }
  }
}
