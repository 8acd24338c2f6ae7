package io.replistore.spring.internal.jobs.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.error.CompactedException;
import io.replistore.core.recipes.job.JobRecord;
import io.replistore.core.recipes.job.LastRun;
import io.replistore.core.recipes.job.Times;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.spring.internal.jobs.ownership.Hold;
import io.replistore.spring.internal.jobs.ownership.JobHost;
import io.replistore.spring.internal.jobs.ownership.Ownership;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of one job for the holds of this instance: adopts them, applies each event, and
 * decides when to write. The state belongs to the host's loop.
 */
final class Slots {
  /** A frequent job writes its records this often, and 4 per second at most. */
  private static final Duration CHECKPOINT_MIN = Duration.ofSeconds(10);

  private static final Duration CHECKPOINT_PER_PARTITION = Duration.ofMillis(250);
  private static final Duration CLOCK_JUMP_MIN = Duration.ofSeconds(1);

  private final String id;
  private final Ownership ownership;
  private final JobHost host;
  private final JobStore store;
  private final RecipeKeys keys;
  private final Cadence cadence;
  private final Clock clock;
  private final JobEvents events;
  private final RecordWriter writer;
  private final Runnable onAdopted;
  private final Duration checkpoint;
  private final Instant started;

  /** The latest tenure of each partition, also after it has ended. */
  private final Map<Integer, Slot> latest = new ConcurrentHashMap<>();

  private volatile boolean readsDueTime;
  private boolean isReading;
  private boolean isClosed;
  private long checkpointNanos = System.nanoTime();
  private long clockNanos = System.nanoTime();
  private Instant clockTime;

  Slots(JobSetup setup, Cadence cadence, Clock clock, JobEvents events, Runnable onAdopted) {
    this.id = setup.id();
    this.ownership = setup.ownership();
    this.host = ownership.host();
    this.store = setup.store();
    this.keys = store.declare(setup.id(), ownership.scope().count());
    this.cadence = cadence;
    this.clock = clock;
    this.events = events;
    this.writer = new RecordWriter(host, store.store(), keys, events);
    this.onAdopted = onAdopted;
    Duration budget = CHECKPOINT_PER_PARTITION.multipliedBy(ownership.scope().count());
    this.checkpoint = budget.compareTo(CHECKPOINT_MIN) > 0 ? budget : CHECKPOINT_MIN;
    this.started = clock.instant();
    this.clockTime = started;
  }

  RecipeKeys keys() {
    return keys;
  }

  /** Whether the records are written at checkpoints, instead of before and after each run. */
  boolean isSampled() {
    return cadence.isSampled(checkpoint);
  }

  /**
   * The record of a partition that this instance holds, which may be ahead of the store.
   * Thread-safe.
   */
  Optional<JobRecord> own(int partition) {
    return Optional.ofNullable(latest.get(partition))
        .filter(slot -> slot.hold.isHeld())
        .map(slot -> slot.record);
  }

  /** Reads the wall clock, and corrects the plans if it has been set. */
  Instant now() {
    long nanos = System.nanoTime();
    Instant now = clock.instant();
    Duration jump = Duration.between(clockTime.plusNanos(nanos - clockNanos), now);
    clockNanos = nanos;
    clockTime = now;
    if (jump.abs().compareTo(CLOCK_JUMP_MIN) >= 0) {
      latest.values().forEach(slot -> slot.plan = cadence.onClockJump(slot.plan, jump, now));
    }
    return now;
  }

  /**
   * Begins to adopt the new {@code holds} unless more are arriving, and returns the slots of those
   * that can run.
   */
  List<Slot> update(List<Hold> holds, boolean isSettling) {
    List<Slot> active = new ArrayList<>();
    List<Hold> added = new ArrayList<>();
    for (Hold hold : holds) {
      Slot slot = find(hold);
      if (slot == null) {
        added.add(hold);
      } else if (slot.isAdopted) {
        active.add(slot);
      }
    }
    if (holds.isEmpty()) {
      events.onRecorded();
      events.onAccepted();
    }
    if (!added.isEmpty() && !isReading && !isSettling) {
      isReading = true;
      Predecessors found = new Predecessors(id, keys, ownership, added, now());
      read(added, found, System.nanoTime());
    }
    if (System.nanoTime() - checkpointNanos >= 0
        && active.stream().anyMatch(slot -> slot.isDirty)) {
      checkpointNanos = System.nanoTime() + checkpoint.toNanos();
      CompletableFuture<?> unused = writeAll(active.stream().filter(slot -> slot.isDirty).toList());
    }
    return active;
  }

  private @Nullable Slot find(Hold hold) {
    Slot slot = latest.get(hold.number());
    return slot != null && slot.hold.equals(hold) ? slot : null;
  }

  private void read(List<Hold> holds, Predecessors found, long sinceNanos) {
    host.offload(
        () -> {
          try {
            found.read(store);
          } catch (RuntimeException e) {
            boolean isTemporary =
                RecordWriter.isWorthRetrying(e) || e instanceof CompactedException;
            boolean isNeeded = holds.stream().anyMatch(ownership::admits);
            if (isNeeded
                && (!isTemporary
                    || System.nanoTime() - sinceNanos > RecordWriter.RETRY_TIMEOUT.toNanos())) {
              host.post(() -> events.onUnrecorded(e));
            }
            if (isNeeded && isTemporary) {
              host.after(RecordWriter.RETRY_PAUSE, () -> read(holds, found, sinceNanos));
              return;
            }
          }
          host.post(() -> adopt(holds, found));
        });
  }

  private void adopt(List<Hold> holds, Predecessors found) {
    isReading = false;
    Instant now = now();
    Instant newest = now;
    List<Slot> adopted = new ArrayList<>();
    for (Hold hold : holds) {
      if (!isClosed && ownership.admits(hold)) {
        Takeover takeover =
            found.takeover(
                hold,
                latest.get(hold.number()),
                started,
                isSampled() ? checkpoint : Duration.ZERO,
                now);
        JobRecord before = Objects.requireNonNullElse(takeover.record(), JobRecord.first(now));
        newest = Times.max(newest, before.updated());
        Slot slot = adopt(hold, found.revisionOf(hold), before, cadence.resume(takeover), now);
        if (takeover.followsDowntime() && slot.plan.isBacklog() && !keepsEachTick()) {
          slot.downtime = new Slot.Downtime(before, now);
        }
        adopted.add(slot);
      }
    }
    if (newest.isAfter(now.plus(CronCadence.SKEW_MAX))) {
      events.onRecordFromFuture(newest);
    }
    long late = adopted.stream().filter(slot -> slot.plan.deadline().isBefore(Times.NEVER)).count();
    if (late > 0) {
      events.onCatchingUp((int) late);
    }
    // All at once, so that they share a run.
    CompletableFuture<?> unused =
        writeAll(adopted)
            .thenRun(
                () -> {
                  adopted.forEach(slot -> slot.isAdopted = true);
                  onAdopted.run();
                });
  }

  private Slot adopt(Hold hold, long revision, JobRecord before, Plan plan, Instant now) {
    JobRecord record =
        before
            .adopted(hold.fenced().token().value(), ownership.scope().count(), now)
            .withNext(plan.due(), now);
    if (plan.missed() != null) {
      record = record.withMissed(plan.missed().latest(), host.name());
    }
    Slot slot = new Slot(hold, revision, record, plan);
    plan(
        slot,
        plan,
        "a crash or an outage; "
            + (cadence.catchUp.isZero()
                ? "set catchUp to run the latest"
                : "only the latest runs, within catchUp"));
    latest.put(hold.number(), slot);
    return slot;
  }

  /** The job distinguishes its runs, so one cannot stand for others. Thread-safe. */
  void onDueTimeRead() {
    readsDueTime = true;
  }

  private boolean keepsEachTick() {
    return readsDueTime || !cadence.catchUp.isZero();
  }

  /**
   * The oldest run of a downtime is made first, and shows whether the job reads its due time. If
   * not, that run was as good as any other, and the remaining ones are given up.
   */
  void settleDowntime(Slot slot) {
    Slot.Downtime downtime = slot.downtime;
    if (downtime == null || !downtime.hasEndedRunIn(slot.record)) {
      return;
    }
    slot.downtime = null;
    Plan next = cadence.afterDowntime(Plan.at(slot.record.next()), downtime.end());
    if (!keepsEachTick() && next.missed() != null) {
      plan(slot, next, "no instance was running; one late run has replaced these");
      CompletableFuture<?> unused = save(slot, slot.record.withNext(next.due(), now()));
    }
  }

  /** Sets the plan, and reports the runs that it gives up. */
  void plan(Slot slot, Plan plan, String reason) {
    if (plan.missed() != null) {
      giveUp(slot, plan.missed(), reason);
    }
    slot.plan = plan.givingUp(null);
  }

  private void giveUp(Slot slot, Plan.Missed missed, String reason) {
    events.onMissed(missed, reason);
    slot.record =
        slot.record.withFailures(slot.record.failures().withMissed(missed.dueTimes(), host.name()));
    slot.isDirty = true;
  }

  /** Sets the plan that follows a run. */
  void advance(Slot slot, Plan next) {
    if (next.missed() != null) {
      slot.record = slot.record.withNext(next.due(), now());
    }
    plan(slot, next, "the previous run, or its wait for the scheduler, outlasted the period");
  }

  CompletableFuture<Boolean> start(Slot slot, Instant due) {
    if (slot.isOvertaken(due)) {
      return CompletableFuture.completedFuture(true);
    }
    Instant now = now();
    LastRun run = new LastRun(due, now, null, Outcome.RUNNING, host.name());
    return save(slot, slot.record.withLast(run).withNext(cadence.following(due, now), now));
  }

  void end(Slot slot, Instant due, Outcome outcome) {
    Instant now = now();
    JobRecord record = outcome == Outcome.SUCCEEDED ? slot.record.withSuccess(now) : slot.record;
    LastRun run = new LastRun(due, null, now, outcome, host.name());
    if (record.isLastDueAt(due)) { // Otherwise a later run overlaps this one.
      run = Objects.requireNonNull(record.last()).ended(now, outcome);
      record =
          record
              .withLast(run)
              .withNext(outcome == Outcome.INTERRUPTED ? due : cadence.following(due, now), now);
    }
    CompletableFuture<?> unused = save(slot, record.withFailures(record.failures().after(run)));
  }

  void miss(Slot slot, Instant due) {
    Instant now = now();
    giveUp(slot, new Plan.Missed(due), "the scheduler did not start it in time");
    if (!slot.record.next().isAfter(due)) {
      CompletableFuture<?> unused =
          save(
              slot,
              slot.record.withMissed(due, host.name()).withNext(cadence.following(due, now), now));
    }
  }

  private CompletableFuture<Boolean> save(Slot slot, JobRecord record) {
    slot.record = record;
    slot.isDirty = true;
    return isSampled() ? CompletableFuture.completedFuture(true) : writer.write(slot);
  }

  /** Writes at once, also for a frequent job. */
  CompletableFuture<Boolean> write(Slot slot, JobRecord record) {
    slot.record = record;
    return writer.write(slot);
  }

  CompletableFuture<Boolean> release(Hold hold) {
    Slot slot = find(hold);
    if (slot == null || !hold.isHeld()) {
      return CompletableFuture.completedFuture(false);
    }
    settleDowntime(slot);
    Slot.Downtime downtime = slot.downtime;
    slot.record =
        downtime != null && !downtime.hasRunIn(slot.record) && !keepsEachTick()
            ? downtime.passOn(slot.record)
            : slot.record.released(now());
    return writer.write(slot);
  }

  CompletableFuture<?> releaseAll() {
    isClosed = true;
    return CompletableFuture.allOf(
        latest.values().stream()
            .map(slot -> release(slot.hold))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<?> writeAll(List<Slot> slots) {
    return CompletableFuture.allOf(
        slots.stream().map(writer::write).toArray(CompletableFuture<?>[]::new));
  }
}
