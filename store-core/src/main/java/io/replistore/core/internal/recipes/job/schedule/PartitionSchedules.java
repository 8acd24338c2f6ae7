package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.error.CompactedException;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of one job for the holds of this instance: adopts them, applies each event, and
 * decides when to write. The state belongs to the host's loop.
 */
final class PartitionSchedules {
  /** A frequent job writes its records this often, and 4 per second at most. */
  private static final Duration CHECKPOINT_MIN = Duration.ofSeconds(10);

  private static final Duration CHECKPOINT_PER_PARTITION = Duration.ofMillis(250);
  private static final Duration LAYOUT_POLL = Duration.ofSeconds(2);
  private static final Duration CLOCK_JUMP_MIN = Duration.ofSeconds(1);

  private final String id;
  private final Ownership ownership;
  private final JobHost host;
  private final JobStore store;
  private final RecipeKeys keys;
  private final Cadence cadence;
  private final InstantSource clock;
  private final JobEvents events;
  private final RecordWriter writer;
  private final Layout layout;
  private final Runnable onAdopted;
  private final Duration checkpoint;
  private final Instant started;

  /** The latest tenure of each partition, also after it has ended. */
  private final Map<Integer, PartitionSchedule> latest = new ConcurrentHashMap<>();

  private volatile boolean readsDueTime;
  private boolean isReading;
  private boolean isClosed;
  private long checkpointNanos;
  private long clockNanos;
  private Instant clockTime;

  PartitionSchedules(
      JobSetup setup, Cadence cadence, InstantSource clock, JobEvents events, Runnable onAdopted) {
    this.id = setup.id();
    this.ownership = setup.ownership();
    this.host = ownership.host();
    this.store = setup.store();
    this.keys = store.declare(setup.id(), ownership.scope().count());
    this.cadence = cadence;
    this.clock = clock;
    this.events = events;
    this.writer = new RecordWriter(host, keys, events);
    this.layout = new Layout(setup, keys, cadence);
    this.onAdopted = onAdopted;
    Duration budget = CHECKPOINT_PER_PARTITION.multipliedBy(ownership.scope().count());
    this.checkpoint = budget.compareTo(CHECKPOINT_MIN) > 0 ? budget : CHECKPOINT_MIN;
    this.started = clock.instant();
    this.clockTime = started;
    this.clockNanos = host.nanos();
    this.checkpointNanos = clockNanos;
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
  Optional<JobRecord> own(int number) {
    return Optional.ofNullable(latest.get(number))
        .filter(partition -> partition.hold.isHeld())
        .map(PartitionSchedule::record);
  }

  /** Reads the wall clock, and corrects the plans if it has been set. */
  Instant now() {
    long nanos = host.nanos();
    Instant now = clock.instant();
    Duration jump = Duration.between(clockTime.plusNanos(nanos - clockNanos), now);
    clockNanos = nanos;
    clockTime = now;
    if (jump.abs().compareTo(CLOCK_JUMP_MIN) >= 0) {
      latest
          .values()
          .forEach(
              partition -> partition.planned(cadence.onClockJump(partition.plan(), jump, now)));
    }
    return now;
  }

  /**
   * Begins to adopt the new {@code holds} unless more are arriving, and returns the schedules of
   * those that can run.
   */
  List<PartitionSchedule> update(List<Hold> holds, boolean isSettling) {
    List<PartitionSchedule> active = new ArrayList<>();
    List<Hold> added = new ArrayList<>();
    for (Hold hold : holds) {
      PartitionSchedule partition = find(hold);
      if (partition == null) {
        added.add(hold);
      } else if (partition.isAdopted()) {
        active.add(partition);
      }
    }
    if (holds.isEmpty()) {
      events.onRecorded();
      events.onAccepted();
      events.onLayoutTaken(false);
    }
    if (!added.isEmpty() && !isReading && !isSettling) {
      isReading = true;
      read(added);
    }
    if (host.nanos() - checkpointNanos >= 0
        && active.stream().anyMatch(PartitionSchedule::isDirty)) {
      checkpointNanos = host.nanos() + checkpoint.toNanos();
      var _ = writeAll(active.stream().filter(PartitionSchedule::isDirty).toList());
    }
    return active;
  }

  /** Whether no record is being read or written, or waits for a checkpoint. */
  boolean isSettled(List<PartitionSchedule> active) {
    return !isReading && writer.isIdle() && active.stream().noneMatch(PartitionSchedule::isDirty);
  }

  private @Nullable PartitionSchedule find(Hold hold) {
    PartitionSchedule partition = latest.get(hold.number());
    return partition != null && partition.hold.equals(hold) ? partition : null;
  }

  /** If the store rejects the read, the job runs without its records. */
  private void read(List<Hold> holds) {
    Predecessors found = new Predecessors(id, keys, ownership, holds, now());
    long sinceNanos = host.nanos();
    Backoff backoff = RecordWriter.backoff();
    var _ =
        host.retry(
                () ->
                    CompletableFuture.supplyAsync(() -> claimAndRead(holds, found), host::offload),
                cause -> {
                  if (holds.stream().noneMatch(ownership::admits)) {
                    return Optional.empty();
                  }
                  boolean isTemporary =
                      RecordWriter.isWorthRetrying(cause) || cause instanceof CompactedException;
                  if (!isTemporary
                      || host.nanos() - sinceNanos > RecordWriter.RETRY_TIMEOUT.toNanos()) {
                    events.onUnrecorded(cause);
                  }
                  return isTemporary ? Optional.of(backoff.next()) : Optional.empty();
                })
            .handle((isClaimed, failure) -> failure != null || isClaimed)
            .thenAccept(mayRun -> host.post(() -> onRead(holds, found, mayRun)));
  }

  /** Blocks. */
  private boolean claimAndRead(List<Hold> holds, Predecessors found) {
    if (!layout.claim(holds)) {
      return false;
    }
    found.read(store);
    return true;
  }

  private void onRead(List<Hold> holds, Predecessors found, boolean mayRun) {
    events.onLayoutTaken(!mayRun);
    if (mayRun) {
      adopt(holds, found);
    } else {
      host.after(LAYOUT_POLL, () -> isReading = false);
    }
  }

  private void adopt(List<Hold> holds, Predecessors found) {
    isReading = false;
    Instant now = now();
    Instant newest = now;
    int attempts = cadence.catchUp.isZero() ? 1 : JobRecord.ATTEMPTS_MAX;
    Set<Instant> fatal = new TreeSet<>();
    List<PartitionSchedule> adopted = new ArrayList<>();
    List<PartitionSchedule> lateAfterCrash = new ArrayList<>();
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
        NextRun plan = cadence.resume(takeover);
        boolean isLate = plan.isCatchingUp() || (plan.isBacklog() && !before.isReleased());
        if (isLate && found.isFatal(before, plan.due(), attempts)) {
          fatal.add(plan.due());
          plan = plan.skippedFor(cadence.following(plan.due(), now));
        }
        PartitionSchedule partition = adopt(hold, found.revisionOf(hold), before, plan, now);
        if (takeover.followsDowntime() && partition.plan().isBacklog() && !keepsEachTick()) {
          partition.downtimeFound(before, now);
        }
        if (plan.isBacklog() && !before.isReleased()) {
          lateAfterCrash.add(partition);
        }
        adopted.add(partition);
      }
    }
    fatal.forEach(due -> events.onOutOfAttempts(due, attempts));
    if (newest.isAfter(now.plus(CronCadence.SKEW_MAX))) {
      events.onRecordFromFuture(newest);
    }
    long late = adopted.stream().filter(partition -> partition.plan().isCatchingUp()).count();
    if (late > 0) {
      events.onCatchingUp((int) late);
    }
    // All at once, so that they share a run.
    var _ =
        writeAll(adopted)
            .thenRun(() -> {
              lateAfterCrash.stream().filter(one -> one.writes() == 0).forEach(this::skipBacklog);
              adopted.forEach(PartitionSchedule::adopted);
              onAdopted.run();
            });
  }

  /** A store that rejects this owner's record may have rejected the starts of the previous one. */
  private void skipBacklog(PartitionSchedule partition) {
    NextRun next = cadence.afterDowntime(partition.plan(), now());
    partition.changed(partition.record().withNext(next.due(), now()));
    plan(partition, next, "the store rejects records, so the previous owner may have run these");
  }

  private PartitionSchedule adopt(
      Hold hold, long revision, JobRecord before, NextRun plan, Instant now) {
    JobRecord record =
        before
            .adopted(hold.fenced().token().value(), ownership.scope().count(), now)
            .withNext(plan.due(), now);
    if (plan.missed() != null) {
      record = record.withMissed(plan.missed().latest(), host.name());
    }
    PartitionSchedule partition = new PartitionSchedule(hold, revision, record, plan);
    plan(
        partition,
        plan,
        "a crash or an outage; "
            + (cadence.catchUp.isZero()
                ? "set catchUp to run the latest"
                : "catchUp runs only the latest tick"));
    latest.put(hold.number(), partition);
    return partition;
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
  void settleDowntime(PartitionSchedule partition) {
    PartitionSchedule.Downtime downtime = partition.downtime();
    if (downtime == null || !downtime.hasEndedRunIn(partition.record())) {
      return;
    }
    partition.downtimeSettled();
    NextRun next = cadence.afterDowntime(NextRun.at(partition.record().next()), downtime.end());
    if (!keepsEachTick() && next.missed() != null) {
      plan(partition, next, "no instance was running; one late run has replaced these");
      var _ = save(partition, partition.record().withNext(next.due(), now()));
    }
  }

  /** Sets the plan, and reports the runs that it gives up. */
  void plan(PartitionSchedule partition, NextRun plan, String reason) {
    if (plan.missed() != null) {
      giveUp(partition, plan.missed(), reason);
    }
    partition.planned(plan.givingUp(null));
  }

  private void giveUp(PartitionSchedule partition, NextRun.Missed missed, String reason) {
    events.onMissed(missed, reason);
    JobRecord record = partition.record();
    partition.changed(
        record.withFailures(record.failures().withMissed(missed.dueTimes(), host.name())));
  }

  /** Sets the plan that follows a run. */
  void advance(PartitionSchedule partition, NextRun next) {
    if (next.missed() != null) {
      partition.changed(partition.record().withNext(next.due(), now()));
    }
    plan(partition, next, "the previous run, or its wait for the scheduler, outlasted the period");
  }

  CompletableFuture<Boolean> start(PartitionSchedule partition, Instant due) {
    if (partition.isOvertaken(due)) {
      return CompletableFuture.completedFuture(true);
    }
    Instant now = now();
    LastRun run = new LastRun(due, now, null, Outcome.RUNNING, host.name());
    partition.started(partition.record().withLast(run).withNext(cadence.following(due, now), now));
    return writeUnlessSampled(partition);
  }

  void end(PartitionSchedule partition, Instant due, Outcome outcome) {
    Instant now = now();
    JobRecord record =
        outcome == Outcome.SUCCEEDED ? partition.record().withSuccess(now) : partition.record();
    LastRun run = new LastRun(due, null, now, outcome, host.name());
    if (record.isLastDueAt(due)) { // Otherwise a later run overlaps this one.
      run = Objects.requireNonNull(record.last()).ended(now, outcome);
      record =
          record
              .withLast(run)
              .withNext(outcome == Outcome.INTERRUPTED ? due : cadence.following(due, now), now);
    }
    var _ = save(partition, record.withFailures(record.failures().after(run)));
  }

  void miss(PartitionSchedule partition, Instant due) {
    Instant now = now();
    giveUp(partition, new NextRun.Missed(due), "the scheduler did not start it in time");
    if (!partition.record().next().isAfter(due)) {
      var _ =
          save(
              partition,
              partition
                  .record()
                  .withMissed(due, host.name())
                  .withNext(cadence.following(due, now), now));
    }
  }

  private CompletableFuture<Boolean> save(PartitionSchedule partition, JobRecord record) {
    partition.changed(record);
    return writeUnlessSampled(partition);
  }

  private CompletableFuture<Boolean> writeUnlessSampled(PartitionSchedule partition) {
    return isSampled() ? CompletableFuture.completedFuture(true) : writer.write(partition);
  }

  /** Writes at once, also for a frequent job. */
  CompletableFuture<Boolean> write(PartitionSchedule partition, JobRecord record) {
    partition.changed(record);
    return writer.write(partition);
  }

  CompletableFuture<Boolean> release(Hold hold) {
    PartitionSchedule partition = find(hold);
    if (partition == null || !hold.isHeld()) {
      return CompletableFuture.completedFuture(false);
    }
    settleDowntime(partition);
    PartitionSchedule.Downtime downtime = partition.downtime();
    return write(
        partition,
        downtime != null && !downtime.hasRunIn(partition.record()) && !keepsEachTick()
            ? downtime.passOn(partition.record())
            : partition.record().released(now()));
  }

  CompletableFuture<?> releaseAll() {
    isClosed = true;
    return CompletableFuture.allOf(
        latest.values().stream()
            .map(partition -> release(partition.hold))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<?> writeAll(List<PartitionSchedule> partitions) {
    return CompletableFuture.allOf(
        partitions.stream().map(writer::write).toArray(CompletableFuture<?>[]::new));
  }
}
