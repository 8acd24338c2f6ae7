package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.store.command.Command;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the leader proposes a tick of the replicated clock: when a deadline is due, and at
 * an interval, because the next leader continues from the last one. There are no ticks without
 * scheduled leases.
 *
 * <p>A backlog is expired in rounds. Each is followed by a pause as long as it took, so that other
 * writes and slower members keep up. While new deadlines arrive quickly, rounds are larger and have
 * no pause, so that the backlog does not grow. Not thread-safe.
 */
final class TickPlanner {
  private final LessorOptions options;

  private final ExpiryDelays delays = new ExpiryDelays();

  /** Converts from and to the local time, which this class takes and returns unless noted. */
  private final ReplicatedClock clock;

  private Schedule schedule;

  /** The deadline up to which the last round was to expire leases. */
  private long roundDueNanos = -1;

  private long nextRoundNanos;
  private long pausedUntilNanos;
  private long roundStartNanos;

  /** Whether the last round could expire nothing, because a renewal was waiting. */
  private boolean isHeldBack;

  private int unsent;
  private int inFlight;

  /** The deadlines that were set since the last round began. */
  private long added;

  /** Call {@link #update} once the clock has started. */
  TickPlanner(LessorOptions options, ReplicatedClock clock, Schedule schedule) {
    this.options = options;
    this.clock = clock;
    this.schedule = schedule;
  }

  /** See {@link Lessor#onScheduled}. */
  void onScheduled(long startNanos, long ttlMillis, int count, long waitingNanos) {
    added += count;
    delays.dropPassed(Math.min(startNanos, replicated(waitingNanos)));
    delays.add(startNanos, Nanos.ofMillis(ttlMillis), clock.runningNanos() - startNanos);
  }

  void update(Schedule changed) {
    schedule = changed;
    if (schedule.leases() == 0) {
      nextRoundNanos = TimerWheel.NEVER;
    } else if (hasBacklog()) {
      nextRoundNanos = 0;
    } else {
      long release = delays.releaseOf(Math.min(schedule.nextNanos(), intervalEnd()));
      nextRoundNanos = Math.min(local(intervalEnd()), roundedUp(local(release)));
    }
  }

  private boolean hasBacklog() {
    return schedule.nextNanos() <= roundDueNanos;
  }

  private long intervalEnd() {
    return Nanos.plus(schedule.nanos(), Nanos.of(options.clockInterval()));
  }

  /**
   * The latest deadline that may expire now. It precedes those of entries that are not applied yet,
   * because their delays are unknown.
   *
   * @param waitingNanos when the oldest renewal arrived that is not in the log yet
   */
  long dueNanos(long nowNanos, long waitingNanos) {
    long due = delays.dueAt(replicated(Math.min(nowNanos, waitingNanos)));
    return Math.max(0, Math.min(due, clock.oldestPendingNanos()));
  }

  private long replicated(long localNanos) {
    return Nanos.plus(localNanos, clock.offsetNanos());
  }

  private long local(long replicatedNanos) {
    return Nanos.plus(replicatedNanos, -clock.offsetNanos());
  }

  /** Lets leases that are due at almost the same time share a tick. */
  private long roundedUp(long nanos) {
    return Nanos.plus(nanos, Math.floorMod(-nanos, Nanos.of(options.tick())));
  }

  /** When the next round begins; {@link TimerWheel#NEVER} if none is needed or one is running. */
  long wakeNanos() {
    return inFlight > 0 ? TimerWheel.NEVER : Math.max(nextRoundNanos, pausedUntilNanos);
  }

  /** No tick before this time expires a lease. */
  long firstExpiryNanos() {
    return schedule.leases() == 0 ? TimerWheel.NEVER : local(schedule.nextNanos());
  }

  /** The next tick to propose; null if there is none now. */
  @Nullable LeaseProposal next(long nowNanos, long waitingNanos) {
    if (unsent == 0 && nowNanos >= wakeNanos()) {
      unsent = hasBacklog() ? (int) Math.min(1 + extraTicks(), options.expireInFlightMax()) : 1;
      roundStartNanos = nowNanos;
      isHeldBack = waitingNanos < local(schedule.nextNanos());
      roundDueNanos = dueNanos(nowNanos, waitingNanos);
      added = 0;
    }
    if (unsent == 0) {
      return null;
    }
    unsent--;
    inFlight++;
    return LeaseProposal.of(
        new Command.LeaseTick(
            roundDueNanos, options.expireIdsMax(), options.clockInterval().toMillis()));
  }

  /** Zero as long as rounds of one tick, with their pauses, expire twice as much as arrives. */
  private long extraTicks() {
    return 4 * added / options.expireIdsMax();
  }

  /** A tick in flight has finished. */
  void settle(long nowNanos, boolean isApplied) {
    inFlight--;
    long pauseNanos = Nanos.of(options.retryDelay());
    if (isApplied && isHeldBack) {
      pauseNanos = Nanos.of(options.tick());
    } else if (isApplied) {
      boolean yields = hasBacklog() && extraTicks() == 0;
      pauseNanos = yields ? Math.min(nowNanos - roundStartNanos, pauseNanos) : 0;
    }
    pausedUntilNanos = Nanos.plus(nowNanos, pauseNanos);
  }
}
