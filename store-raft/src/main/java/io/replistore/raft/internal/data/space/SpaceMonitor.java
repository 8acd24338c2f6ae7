package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.core.duty.Duty;
import io.replistore.core.duty.DutyKind;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.storage.Table;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.LogThrottle;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.disk.SpaceReserve;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a member's volume for the {@link SpaceGuard}, and does what needs the disk: limits the
 * log, keeps the reserve, and starts the {@link SpaceReclaimer}.
 */
public final class SpaceMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SpaceMonitor.class);
  private static final Duration RECHECK_DELAY = Duration.ofMillis(50);

  private final MemberDisk disk;
  private final LocalState state;
  private final MemberContext context;
  private final MemberSnapshots snapshots;
  private final SpaceReclaimer reclaimer;
  private final SpaceReserve reserve;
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
  private volatile Space last = Space.unknown(0);
  private volatile boolean isLow;
  private volatile boolean wasRejecting;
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
    this.disk = disk;
    this.state = state;
    this.snapshots = snapshots;
    this.reclaimer = reclaimer;
    this.capacity = capacity;
    this.compaction = compaction;
    this.executor = executor;
    reserve = new SpaceReserve(context.config().dataDirectory());
    guard = new SpaceGuard(context, state, disk, snapshots, this::checkSoon);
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
    if (appliedBytes >= last.intervalBytes()) {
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
      last = measure();
      informGuard(last);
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
      last = measure();
      if (context.lifecycle().isActive()) {
        follow(last);
      }
      checking.onSuccess();
    } catch (StoreException e) {
      checking.onFailure(e);
    } finally {
      isChecking.set(false);
    }
  }

  private Space measure() {
    OptionalLong free = disk.freeBytes();
    long stateBytes = state.storageBytes().orElse(0);
    if (free.isEmpty()) {
      return Space.unknown(stateBytes);
    }
    boolean isAmple = free.getAsLong() - stateBytes > Space.AMPLE_BYTES;
    long used = isAmple ? stateBytes : disk.fileBytes() + reserve.bytes();
    return new Space(
        free.getAsLong(), used, stateBytes, isAmple ? Space.UNLIMITED : disk.volumeBytes());
  }

  private void follow(Space space) {
    reserve.releaseIfNeeded(space.freeBytes());
    if (reserve.bytes() > 0 && isFull(space)) {
      reserve.release();
    }
    boolean mayBeBrief = informGuard(space);
    guard.exchangeReports();
    // Half, because a background merge can start at any time until the next check.
    disk.limitMerges(space.freeBytes() / 2);
    if (isReclaiming.get()) {
      reclaiming.onDue();
    } else {
      guard.limitHistory(reclaimer.isMerged());
      reclaimIfDue(space, mayBeBrief);
    }
    logAdmission();
    snapshots.limitLog(space.snapshotLogBytes());
  }

  /** Returns whether another program has just filled the volume. */
  private boolean informGuard(Space space) {
    boolean mayBeBrief =
        freeBytes().isPresent()
            && capacity.hasJustDropped(space.capacity(), state.ticker().nanos());
    guard.onMeasured(space, reserve.isReleased(), mayBeBrief);
    return mayBeBrief;
  }

  private boolean isFull(Space space) {
    return space.freeBytes() + reserve.bytes() < space.headroomBytes()
        || reclaimer.isOutrun()
        || !canDeleteAll(space);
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
  }

  private void reclaimIfDue(Space space, boolean mayBeBrief) {
    boolean isForMember =
        guard.isSnapshotNeeded(reclaimer.isMerged()) && reclaimer.mayRunForMember();
    boolean hasExcessHistory =
        state.reclaimsHistory()
            && !guard.awaitsSnapshot()
            && guard.quota().historyToRetain(state.store().meta().size()).isPresent();
    // Extra snapshots truncate the log, which strands a lagging member unless a snapshot fits
    // there.
    boolean isMostlyGarbage =
        Math.min(space.stateBytes(), state.store().meta().size().liveBytes())
            < space.capacity() / 4;
    boolean isDue =
        !mayBeBrief && ((guard.delaysWrites() && isMostlyGarbage) || reclaimer.isDue(space));
    if (isForMember
        || hasExcessHistory
        || canHoldReserve(space)
        || isDue
        || reclaimer.isMostlyCompacted(space)) {
      isReclaiming.set(true);
      if (!Tasks.isTaken(executor, () -> reclaim(space, isForMember, isDue))) {
        isReclaiming.set(false);
      }
    } else {
      reclaiming.onIdle();
      reserving.onIdle();
      guard.onNothingToReclaim();
      report(space);
    }
  }

  private boolean canHoldReserve(Space space) {
    boolean isMissing = reserve.isReleased() || (reserve.bytes() == 0 && space.reserveBytes() > 0);
    return isMissing && space.fitsReserve() && (!reserve.isReleased() || canDeleteAll(space));
  }

  /**
   * Whether the tombstones of deleting and compacting all keys would fit. With many small keys,
   * they take more than the reserve. Uses the capacity, because the free space drops during each
   * merge.
   */
  private boolean canDeleteAll(Space space) {
    long tombstones =
        Math.min(state.store().meta().size().liveBytes() / 3, disk.tableBytes(Table.INDEX) / 2 * 5);
    long tables = Stream.of(Table.values()).mapToLong(disk::tableBytes).sum();
    return !space.isTight()
        || tables + tombstones
            < space.capacity()
                - Math.min(space.capacity() / 16, context.config().snapshotLogBytes());
  }

  private void reclaim(Space space, boolean isForMember, boolean isDue) {
    try {
      if (!reserve.isReleased()) {
        holdReserve(space);
      }
      long compacted = state.store().meta().compactRevision();
      compaction.get().join();
      boolean hasCompacted = state.store().meta().compactRevision() > compacted;
      if (isForMember) {
        reclaimer.runForMember(this::measure);
      } else if (isDue || (hasCompacted && reclaimer.isDue(space))) {
        reclaimer.run(this::measure);
      } else if (reclaimer.isMostlyCompacted(space)) {
        reclaimer.merge(this::measure);
      }
      Space after = measure();
      holdReserve(after);
      report(after);

      reclaiming.onSuccess();
    } catch (StoreException | CompletionException e) {
      if (!closed) {
        reclaiming.onFailure(e);
      }
      report(space);
    } finally {
      boolean hasWaiters = guard.delaysWrites() || (guard.isFull() && !reserve.isReleased());
      guard.onReclaimed(reserve.bytes() == 0);
      isReclaiming.set(false);
      if (hasWaiters) {
        // Writes that wait cause no checks, and the next periodic one may be seconds away.
        context.ticker().schedule(RECHECK_DELAY, this::checkSoon);
      }
    }
  }

  private void holdReserve(Space space) {
    if (!closed && context.lifecycle().isActive() && canHoldReserve(space)) {
      try {
        reserve.hold(space.reserveBytes());
        reserving.onSuccess();
      } catch (IOException e) {
        reserving.onFailure(e);
      }
    }
  }

  /** Not called while space is being reclaimed, which takes more of it for a moment. */
  private void report(Space space) {
    isLow = space.isLow();
    if (isLow && warnings.isDue()) {
      log.warn("disk space is low: {} member={}", describe(space), state.self());
    }
  }

  private static String describe(Space space) {
    return "this member " + SpaceGuard.describe(space.usedBytes(), space.freeBytes());
  }

  /** The free space at the last check. */
  public OptionalLong freeBytes() {
    long free = last.freeBytes();
    return free == Space.UNLIMITED ? OptionalLong.empty() : OptionalLong.of(free);
  }

  public boolean isTight() {
    return last.isTight();
  }

  /** The raised alarms with their texts. */
  public Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = new EnumMap<>(Alarm.class);
    guard
        .rejection()
        .ifPresent(full -> alarms.put(Alarm.NO_SPACE, String.valueOf(full.getMessage())));
    if (freeBytes().isPresent() && (isLow || reserve.isReleased())) {
      alarms.put(Alarm.LOW_DISK_SPACE, "disk space is low: " + describe(last));
    }
    disk.snapshotRejection().ifPresent(reason -> alarms.put(Alarm.LOW_DISK_SPACE, reason));
    return alarms;
  }

  /** Does not wait for a merge in progress. */
  @Override
  public void close() {
    closed = true;
    reclaimer.close();
  }
}
