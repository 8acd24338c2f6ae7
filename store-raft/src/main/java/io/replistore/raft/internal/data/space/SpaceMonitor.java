package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.LogThrottle;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.disk.SpaceReserve;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a member's volume, and from that limits the log, keeps the reserve, starts the {@link
 * SpaceReclaimer} and raises alarms. Does nothing while the free space is unknown.
 */
public final class SpaceMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SpaceMonitor.class);

  private final MemberDisk disk;
  private final LocalState state;
  private final Lifecycle lifecycle;
  private final MemberSnapshots snapshots;
  private final SpaceReclaimer reclaimer;
  private final SpaceReserve reserve;
  private final UsualCapacity capacity;
  private final Executor executor;
  private final LogThrottle warnings;
  private final LogThrottle failures;
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private final AtomicBoolean isReclaiming = new AtomicBoolean();
  private volatile @Nullable Space last;
  private volatile boolean isLow;
  private volatile boolean closed;

  /** The size of the entries since they last caused a check; apply thread only. */
  private long appliedBytes;

  /** {@code executor} needs two threads, so that checks continue while space is reclaimed. */
  public SpaceMonitor(
      MemberDisk disk,
      LocalState state,
      Lifecycle lifecycle,
      MemberSnapshots snapshots,
      SpaceReclaimer reclaimer,
      SpaceReserve reserve,
      UsualCapacity capacity,
      Executor executor) {
    this.disk = disk;
    this.state = state;
    this.lifecycle = lifecycle;
    this.snapshots = snapshots;
    this.reclaimer = reclaimer;
    this.reserve = reserve;
    this.capacity = capacity;
    this.executor = executor;
    this.warnings = new LogThrottle(state.ticker()::nanos, Duration.ofHours(1));
    this.failures = new LogThrottle(state.ticker()::nanos, Duration.ofMinutes(10));
  }

  /** Checks by bytes too, because writes can fill a small volume between two periodic checks. */
  public void onApplied(long bytes) {
    Space space = last;
    appliedBytes += bytes;
    if (space != null && appliedBytes >= space.intervalBytes()) {
      appliedBytes = 0;
      Tasks.isTaken(executor, this::check);
    }
  }

  /** Blocks on the disk, but returns at once if an earlier call still does. */
  public void check() {
    if (closed || !isChecking.compareAndSet(false, true)) {
      return;
    }
    try {
      Space space = measure().orElse(null);
      last = space;
      if (space != null && lifecycle.isActive()) {
        follow(space);
      }
    } catch (StoreException e) {
      log.debug("cannot adapt to the free space; will retry member={}", state.self(), e);
    } finally {
      isChecking.set(false);
    }
  }

  private Optional<Space> measure() {
    OptionalLong free = disk.freeBytes();
    if (free.isEmpty()) {
      return Optional.empty();
    }
    long stateBytes = state.storageBytes().orElse(0);
    boolean isAmple = free.getAsLong() - stateBytes > Space.AMPLE_BYTES;
    long used = isAmple ? stateBytes : disk.fileBytes() + reserve.bytes();
    return Optional.of(new Space(free.getAsLong(), used, stateBytes));
  }

  private void follow(Space space) {
    reserve.releaseIfNeeded(space.freeBytes());
    boolean mayBeBrief = capacity.hasJustDropped(space.capacity(), state.ticker().nanos());
    if (!isReclaiming.get()) {
      boolean isDue = !mayBeBrief && reclaimer.isDue(space);
      if (isDue || canHoldReserve(space)) {
        isReclaiming.set(true);
        if (!Tasks.isTaken(executor, () -> reclaim(space, isDue))) {
          isReclaiming.set(false);
        }
      } else {
        report(space);
      }
    }
    snapshots.limitLog(space.snapshotLogBytes());
  }

  private boolean canHoldReserve(Space space) {
    boolean isMissing = reserve.isReleased() || (reserve.bytes() == 0 && space.reserveBytes() > 0);
    return isMissing && space.freeBytes() >= 2 * space.reserveBytes();
  }

  private void reclaim(Space space, boolean isDue) {
    try {
      holdReserve(space);
      if (isDue) {
        reclaimer.run(() -> measure().orElse(space));
      }
      Space after = measure().orElse(space);
      holdReserve(after);
      report(after);
    } catch (StoreException | CompletionException e) {
      if (!closed && failures.isDue()) {
        log.warn("cannot reclaim disk space; will retry member={}", state.self(), e);
      }
      report(space);
    } finally {
      isReclaiming.set(false);
    }
  }

  private void holdReserve(Space space) {
    if (!closed && lifecycle.isActive() && canHoldReserve(space)) {
      reserve.hold(space.reserveBytes());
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
    return "this member uses "
        + space.usedBytes()
        + " bytes, and "
        + space.freeBytes()
        + " are free; enlarge the volume, or delete keys and compact";
  }

  /** The free space at the last check. */
  public OptionalLong freeBytes() {
    Space space = last;
    return space == null ? OptionalLong.empty() : OptionalLong.of(space.freeBytes());
  }

  public boolean isTight() {
    Space space = last;
    return space != null && space.isTight();
  }

  /** The rejection of writes that need space, while only the reserve is left. */
  public Optional<NoSpaceException> rejection() {
    Space space = last;
    return space == null || !reserve.isReleased()
        ? Optional.empty()
        : Optional.of(
            new NoSpaceException(
                "the disk is full except for a reserve: " + describe(space),
                space.usedBytes(),
                space.usedBytes() + space.freeBytes()));
  }

  /** The raised alarms with their texts. */
  public Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = new EnumMap<>(Alarm.class);
    Space space = last;
    if (space != null && reserve.isReleased()) {
      alarms.put(Alarm.NO_SPACE, "puts are rejected because the disk is full");
    }
    if (space != null && (isLow || reserve.isReleased())) {
      alarms.put(Alarm.LOW_DISK_SPACE, "disk space is low: " + describe(space));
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
