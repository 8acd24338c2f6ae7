package io.replistore.core.lease;

import io.replistore.core.command.Command;
import io.replistore.core.time.Nanos;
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

  /** The replicated time minus the local one. All fields hold local times. */
  private final long offsetNanos;

  private long dueNanos;
  private long pausedUntilNanos;
  private long roundStartNanos;
  private int unsent;
  private int inFlight;

  /** The deadlines that were set since the last round began. */
  private long added;

  TickPlanner(LessorOptions options, long offsetNanos, Schedule schedule) {
    this.options = options;
    this.offsetNanos = offsetNanos;
    update(schedule, 0);
  }

  void update(Schedule schedule, int newDeadlines) {
    added += newDeadlines;
    if (schedule.leases() == 0) {
      dueNanos = TimerWheel.NEVER;
    } else if (schedule.nextNanos() <= schedule.nanos()
        && roundStartNanos >= local(schedule.nextNanos())) {
      dueNanos = 0; // The last round has left some.
    } else {
      long periodic = Nanos.plus(local(schedule.nanos()), Nanos.of(options.clockInterval()));
      dueNanos = Math.min(periodic, roundedUp(local(schedule.nextNanos())));
    }
  }

  private long local(long replicatedNanos) {
    return Nanos.plus(replicatedNanos, -offsetNanos);
  }

  /** Lets leases that are due at almost the same time share a tick. */
  private long roundedUp(long nanos) {
    return Nanos.plus(nanos, Math.floorMod(-nanos, Nanos.of(options.tick())));
  }

  /** When the next round begins; {@link TimerWheel#NEVER} if none is needed or one is running. */
  long wakeNanos() {
    return inFlight > 0 ? TimerWheel.NEVER : Math.max(dueNanos, pausedUntilNanos);
  }

  /** The next tick to propose; null if there is none now. */
  @Nullable Tick next(long nowNanos) {
    if (unsent == 0 && nowNanos >= wakeNanos()) {
      unsent = dueNanos == 0 ? (int) Math.min(1 + extraTicks(), options.expireInFlightMax()) : 1;
      roundStartNanos = nowNanos;
      added = 0;
    }
    if (unsent == 0) {
      return null;
    }
    unsent--;
    inFlight++;
    return new Tick();
  }

  /** Zero as long as rounds of one tick, with their pauses, expire twice as much as arrives. */
  private long extraTicks() {
    return 4 * added / options.expireIdsMax();
  }

  /** A tick in flight has finished. */
  void settle(long nowNanos, boolean isApplied) {
    inFlight--;
    long pauseNanos = Nanos.of(options.retryDelay());
    if (isApplied) {
      boolean yields = dueNanos == 0 && extraTicks() == 0;
      pauseNanos = yields ? Math.min(nowNanos - roundStartNanos, pauseNanos) : 0;
    }
    pausedUntilNanos = Nanos.plus(nowNanos, pauseNanos);
  }

  /** A proposal to advance the clock. */
  final class Tick extends Proposal {
    @Override
    Command command() {
      return new Command.LeaseTick(options.expireIdsMax(), options.clockInterval().toMillis());
    }
  }
}
