package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.disk.SpaceReserve;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Measures a member's volume, and executes the {@link SpacePlan} that follows: limits the log,
 * keeps the reserve, and starts the {@link SpaceReclaimer}.
 */
public final class SpaceMonitor implements AutoCloseable {
  private static final Log log = Slf4jLog.of(SpaceMonitor.class);
  private static final Duration RECHECK_DELAY = Duration.ofMillis(50);

  /** The default request timeout. */
  private static final long RECLAIM_NANOS_MAX = Duration.ofSeconds(5).toNanos();

  private final Volume volume;
  private final Notes notes;
  private final LocalState state;
  private final MemberContext context;
  private final MemberSnapshots snapshots;
  private final SpaceReclaimer reclaimer;
  private final SpaceReserve reserve;
  private final RatioNote ratio;
  private final SpaceGuard guard;
  private final UsualCapacity capacity;
  private final Supplier<CompletableFuture<?>> compaction;
  private final Executor executor;
  private final LogThrottle warnings;
  private final Duty checking;
  private final Duty reclaiming;
  private final Duty reserving;
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private final AtomicBoolean isReclaiming = new AtomicBoolean();
  private final AtomicInteger fruitlessRuns = new AtomicInteger();
  private volatile Space last = Space.unknown(0);
  private volatile long reclaimBeganNanos;
  private volatile boolean hasShrunk;
  private volatile boolean isLow;
  private volatile boolean wasRejecting;
  private volatile boolean wasFull;
  private volatile boolean closed;

  /** The size of the entries since they last caused a check; apply thread only. */
  private long appliedBytes;

  /**
   * Measures nothing before {@link #start}.
   *
   * @param compaction compacts the history if it exceeds {@link SpaceGuard#quota}; never fails
   * @param executor needs two threads, so that checks continue while space is reclaimed
   */
  public SpaceMonitor(
      MemberContext context,
      MemberDisk disk,
      LocalState state,
      MemberSnapshots snapshots,
      SpaceReclaimer reclaimer,
      UsualCapacity capacity,
      Supplier<CompletableFuture<?>> compaction,
      Executor executor) {
    this.context = context;
    this.volume = disk.volume();
    this.notes = disk.notes();
    this.state = state;
    this.snapshots = snapshots;
    this.reclaimer = reclaimer;
    this.capacity = capacity;
    this.compaction = compaction;
    this.executor = executor;
    reserve = new SpaceReserve(context.config().dataDirectory());
    hasShrunk = notes.read(Note.SHRUNK).isPresent();
    ratio = new RatioNote(notes);
    SpacePlan initial =
        SpacePlan.initial(ratio.quotaFor(state.storageBytes().orElse(Space.UNLIMITED)));
    guard = new SpaceGuard(context, state, volume, snapshots, initial, this::checkSoon);
    warnings = new LogThrottle(state.ticker()::nanos, Duration.ofHours(1));
    checking = state.duties().get(DutyKind.SPACE_CHECK);
    reclaiming = state.duties().get(DutyKind.SPACE_RECLAIM);
    reserving = state.duties().get(DutyKind.SPACE_RESERVE);
    // A new leader must know of a small volume before it sends its log.
    context
        .leadership()
        .addListener(view -> context.timing().retries().soon(guard::exchangeReports));
  }

  public SpaceGuard guard() {
    return guard;
  }

  /** Checks by bytes too, because writes can fill a small volume between two periodic checks. */
  public void onApplied(long bytes) {
    appliedBytes += bytes;
    if (appliedBytes >= guard.plan().intervalBytes()) {
      appliedBytes = 0;
      checkSoon();
    }
  }

  private void checkSoon() {
    Tasks.isTaken(executor, this::check);
  }

  /** Measures before the Raft node starts, because entries can arrive before the first check. */
  public void start() {
    try {
      var _ = capacity.hasShrunk(volume.volumeBytes());
      last = measureSpace();
      var _ = plan(last);
    } catch (StoreException e) {
      checking.onFailure(e);
    }
  }

  /** Blocks on the disk, but returns at once if an earlier call still does. */
  public void check() {
    checking.onDue();
    if (closed || !isChecking.compareAndSet(false, true)) {
      return;
    }
    try {
      guard.beforeMeasurement();
      last = measureSpace();
      if (context.lifecycle().isActive()) {
        execute(plan(last));
      }
      checking.onSuccess();
    } catch (StoreException e) {
      checking.onFailure(e);
    } finally {
      isChecking.set(false);
    }
  }

  private Space measureSpace() {
    OptionalLong free = volume.freeBytes();
    long stateBytes = state.storageBytes().orElse(0);
    if (free.isEmpty()) {
      return Space.unknown(stateBytes);
    }
    boolean isAmple = free.getAsLong() - stateBytes > Space.AMPLE_BYTES;
    if (isAmple) {
      return new Space(free.getAsLong(), stateBytes, stateBytes, Space.UNLIMITED);
    }
    long used = volume.fileBytes() + reserve.bytes();
    Space found = new Space(free.getAsLong(), used, stateBytes, volume.volumeBytes());
    // A volume that was made smaller on purpose is the usual one after the next start with space.
    recordShrunk(capacity.hasShrunk(found.volumeBytes()) || (hasShrunk && found.isTight()));
    return hasShrunk ? new Space(free.getAsLong(), used, stateBytes, Space.UNLIMITED) : found;
  }

  /** After a failure, the next measurement tries again. */
  private void recordShrunk(boolean holds) {
    try {
      if (holds != hasShrunk) {
        notes.mark(Note.SHRUNK, holds);
        hasShrunk = holds;
      }
    } catch (StorageException e) {
      log.debug("cannot record the state of the volume", e);
    }
  }

  /** An idle member with ample space measures little. */
  private Measurement measure(Space space) {
    boolean isKnown = space.freeBytes() != Space.UNLIMITED;
    // First, because the end of a run changes the rest.
    boolean isRunning = isReclaiming.get();
    boolean isShort = space.isTight() && space.isLow();
    return new Measurement(
        space,
        isKnown && capacity.hasJustDropped(space.capacity(), state.ticker().nanos()),
        new Measurement.Reserve(
            reserve.bytes(), reserve.isReleased(), context.config().reservesForLongKeys()),
        reclaimer.measureState(space.mayBeTightWithKeys()),
        new Measurement.Snapshots(
            context.config().snapshotLogBytes(),
            isShort ? volume.logBytes() : 0,
            isShort ? volume.obsoleteBytes() : 0,
            guard.awaitsSnapshot(),
            volume.isSnapshotTooLarge()),
        new Measurement.Reclaims(
            isRunning,
            isRunning && state.ticker().nanos() - reclaimBeganNanos > RECLAIM_NANOS_MAX,
            reclaimer.isOutrun(),
            reclaimer.mayRunForMember(),
            fruitlessRuns.get(),
            reclaimer.history()));
  }

  private SpacePlan plan(Space space) {
    Measurement found = measure(space);
    SpacePlan plan = guard.onMeasured(found);
    if (found.reserve().bytes() > 0 && plan.measured().reserve().isReleased()) {
      reserve.release();
    }
    return plan;
  }

  private void execute(SpacePlan plan) {
    ratio.record(plan);
    guard.exchangeReports();
    volume.limitMerges(plan.backgroundMergeBytesMax());
    switch (plan.action()) {
      case WAIT -> reclaiming.onDue();
      case NONE -> {
        reclaiming.onIdle();
        reserving.onIdle();
        report(plan.space());
      }
      case COMPACT, MERGE, RECLAIM, RECLAIM_FOR_MEMBER -> {
        reclaimBeganNanos = state.ticker().nanos();
        isReclaiming.set(true);
        if (!Tasks.isTaken(executor, () -> reclaim(plan))) {
          isReclaiming.set(false);
        }
      }
    }
    logAdmission();
    snapshots.limitLog(plan.space().snapshotLogBytes());
  }

  private void logAdmission() {
    Optional<NoSpaceException> rejection = guard.rejection();
    if (rejection.isPresent() && !wasRejecting) {
      log.warn(
          "disk full, rejecting puts store={} member={} reason={}",
          context.config().clusterName(),
          state.self(),
          rejection.get().getMessage());
    } else if (rejection.isEmpty() && wasRejecting) {
      log.info(
          "disk space is available, accepting puts again store={} member={}",
          context.config().clusterName(),
          state.self());
    }
    wasRejecting = rejection.isPresent();

    boolean isFull = isFull();
    if (isFull && !wasFull && rejection.isEmpty()) {
      log.warn(
          "disk is almost full: {} store={} member={}",
          describe(last),
          context.config().clusterName(),
          state.self());
    }
    wasFull = isFull;
  }

  private void reclaim(SpacePlan plan) {
    try {
      if (!reserve.isReleased()) {
        holdReserve(plan.measured());
      }
      long compacted = state.store().meta().compactRevision();
      compaction.get().join();
      freeFiles(plan.action(), state.store().meta().compactRevision() > compacted);
      Space after = measureSpace();
      holdReserve(measure(after));
      report(after);

      reclaiming.onSuccess();
    } catch (StoreException | CompletionException e) {
      if (!closed) {
        reclaiming.onFailure(e);
      }
      report(plan.space());
    } finally {
      SpacePlan latest = guard.plan();
      boolean hasWaiters =
          latest.delaysWrites() || (latest.level().isFull() && !reserve.isReleased());
      fruitlessRuns.addAndGet(reserve.bytes() == 0 ? 1 : 0);
      isReclaiming.set(false);
      if (hasWaiters) {
        // Writes that wait cause no checks, and the next periodic one may be seconds away.
        context.ticker().schedule(RECHECK_DELAY, this::checkSoon);
      }
    }
  }

  private void freeFiles(SpacePlan.Action planned, boolean hasCompacted) {
    SpacePlan.Action afterCompaction =
        hasCompacted ? SpacePlan.actionForFiles(measure(measureSpace())) : planned;
    switch (Collections.max(List.of(planned, afterCompaction))) {
      case RECLAIM_FOR_MEMBER -> reclaimer.runForMember(this::measureSpace);
      case RECLAIM -> reclaimer.run(this::measureSpace);
      case MERGE -> reclaimer.merge(this::measureSpace);
      case NONE, WAIT, COMPACT -> {}
    }
  }

  private void holdReserve(Measurement found) {
    Measurement now = guard.plan().hasTooLongKeys() ? found.withoutKeyBytes() : found;
    if (!closed && context.lifecycle().isActive() && SpacePlan.canHoldReserve(now)) {
      try {
        reserve.hold(now.reserveBytes());
        reserving.onSuccess();
      } catch (IOException e) {
        reserving.onFailure(e);
      }
    }
  }

  /** Not called while space is being reclaimed, which takes more of it for a moment. */
  private void report(Space space) {
    isLow = space.isLow() || guard.plan().hasTooLongKeys();
    if (isLow && warnings.isDue()) {
      log.warn("disk space is low: {} member={}", describe(space), state.self());
    }
  }

  private String describe(Space space) {
    String sizes = "this member " + SpaceGuard.describe(space.usedBytes(), space.freeBytes());
    if (guard.plan().hasTooLongKeys()) {
      return sizes
          + ", which is too little to delete most of its long keys; enlarge the volume, and see the option reservesForLongKeys";
    }
    return space.isFilledByOthers()
        ? sizes + "; remove the files of other programs from the volume, or enlarge it"
        : sizes + SpaceGuard.REMEDY;
  }

  /** The free space at the last check. */
  public OptionalLong freeBytes() {
    long free = last.freeBytes();
    return free == Space.UNLIMITED ? OptionalLong.empty() : OptionalLong.of(free);
  }

  public boolean isTight() {
    return last.isTight();
  }

  /** Whether this member is full, and has failed to free space. */
  public boolean isFull() {
    SpacePlan plan = guard.plan();
    return plan.level().isFull()
        && (!plan.delaysWrites() || plan.measured().reclaims().isOverdue());
  }

  /** The raised alarms with their texts. */
  public Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = new EnumMap<>(Alarm.class);
    if (isFull()) {
      alarms.put(
          Alarm.NO_SPACE,
          "the disk is full except for a reserve, so this member will soon fall behind, and the cluster will lose its redundancy: "
              + describe(last));
    }
    guard
        .rejection()
        .ifPresent(full -> alarms.put(Alarm.NO_SPACE, String.valueOf(full.getMessage())));
    if (freeBytes().isPresent() && (isLow || reserve.isReleased())) {
      alarms.put(Alarm.LOW_DISK_SPACE, "disk space is low: " + describe(last));
    }
    volume.snapshotRejection().ifPresent(reason -> alarms.put(Alarm.LOW_DISK_SPACE, reason));
    return alarms;
  }

  /** Does not wait for a merge in progress. */
  @Override
  public void close() {
    closed = true;
    reclaimer.close();
  }
}
