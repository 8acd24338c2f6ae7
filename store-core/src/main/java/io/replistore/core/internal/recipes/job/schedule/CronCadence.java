package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fixed due times, such as those of a cron expression. A tick is identified by its instant, on
 * every instance.
 */
final class CronCadence extends Cadence {
  /** A job that has no owner for longer is in an outage, and not in a deployment or a failover. */
  static final Duration HAND_OVER_MAX = Duration.ofMinutes(5);

  /** Clocks may differ by this much, or by one period, without repeating a tick. */
  static final Duration SKEW_MAX = Duration.ofMinutes(1);

  /** Counting means iterating, and an outage can span millions of ticks. */
  private static final int COUNTED_MAX = 100;

  /** How many ticks of one outage an operator can rerun. */
  private static final int LISTED_MAX = 1_000;

  private static final int PERIOD_SAMPLES = 16;

  private final Ticks ticks;

  /** The mean time between ticks. */
  private final Duration period;

  /**
   * The last result of {@link #ticksBetween}, because all partitions usually miss the same ones.
   */
  private volatile Map<List<Instant>, List<Instant>> listed = Map.of();

  CronCadence(Ticks ticks, Instant now, Duration catchUp) {
    super(catchUp);
    this.ticks = ticks;
    Instant first = after(now);
    Instant tick = first;
    for (int i = 0; i < PERIOD_SAMPLES; i++) {
      tick = after(tick);
    }
    this.period = Duration.between(first, tick).dividedBy(PERIOD_SAMPLES);
  }

  @Override
  Instant after(Instant time) {
    Instant next = time.isBefore(Times.NEVER) ? ticks.after(time) : null;
    return next == null ? Times.NEVER : Times.min(next, Times.NEVER);
  }

  @Override
  Duration period() {
    return Times.bounded(period);
  }

  @Override
  Instant following(Instant due, Instant end) {
    return after(due);
  }

  /** Catching up needs to know exactly which tick ran last. */
  @Override
  boolean isSampled(Duration interval) {
    return catchUp.isZero() && period.compareTo(interval) < 0;
  }

  @Override
  boolean isFixedDelay() {
    return false;
  }

  @Override
  NextRun resume(Takeover takeover) {
    JobRecord record = takeover.record();
    Instant unowned = after(takeover.vacantSince());
    if (record == null) {
      return NextRun.at(unowned);
    }
    NextRun plan =
        takeover.from() == Takeover.From.UNRECORDED
            ? NextRun.at(Times.max(unowned, after(coveredUntil(record))))
            : continueFrom(record, takeover);
    return plausible(plan, takeover.now());
  }

  private NextRun continueFrom(JobRecord record, Takeover takeover) {
    Instant now = takeover.now();
    Instant vacant = takeover.vacantSince();
    Instant resumed = takeover.switchedOffUntil();
    if (resumed.isAfter(record.updated()) && resumed.isAfter(record.next())) {
      return skip(after(Times.max(coveredUntil(record), resumed)), vacant, now);
    }
    if (!takeover.recordLag().isZero()) {
      Instant unknownUntil = Times.min(now, record.updated().plus(takeover.recordLag()));
      return skip(after(Times.max(coveredUntil(record), unknownUntil)), vacant, now);
    }
    if (record.isUnfinished()) {
      Instant due = Objects.requireNonNull(record.last()).due();
      return skip(due, Times.max(vacant, due), now);
    }
    // A tick that was already due stays owed, even if the schedule has changed.
    Instant next =
        record.next().isAfter(record.updated()) ? after(coveredUntil(record)) : record.next();
    // The time of a crash is unknown, but the owner has missed nothing before its next tick.
    boolean isOwed = takeover.isNextUnstarted() && !record.next().isAfter(now);
    Instant ownedUntil = isOwed ? Times.max(record.updated(), next) : record.updated();
    if ((isOwed || record.isReleased()) && !now.isAfter(ownedUntil.plus(HAND_OVER_MAX))) {
      // As in Spring, one late run follows a pause. Only catchUp asks for more.
      boolean owesEachTick = takeover.from() != Takeover.From.PAUSE || !catchUp.isZero();
      return NextRun.at(next).asBacklog(owesEachTick && !next.isAfter(now));
    }
    // A changed schedule has missed nothing, unless the old one has.
    return record.next().isAfter(now)
        ? NextRun.at(Times.max(next, after(vacant)))
        : skip(next, vacant, now);
  }

  /** The last tick is later than the record if it ran on a clock that was ahead. */
  private Instant coveredUntil(JobRecord record) {
    LastRun last = record.last();
    return last == null || last.due().isAfter(horizon(record.updated()))
        ? record.updated()
        : Times.max(record.updated(), last.due());
  }

  /** The latest time that another correct clock may show. */
  private Instant horizon(Instant now) {
    return Times.max(now.plus(SKEW_MAX), now.plus(period));
  }

  /** A clock that was far ahead must not stop the job until that time has come. */
  private NextRun plausible(NextRun plan, Instant now) {
    return plan.due().isAfter(after(horizon(now))) ? NextRun.at(after(now)) : plan;
  }

  /**
   * Gives up the ticks from {@code first} through {@code through}, but catches up on the latest.
   */
  private NextRun skip(Instant first, Instant through, Instant now) {
    if (first.isAfter(through)) {
      return NextRun.at(first);
    }
    Instant latest = latest(first, now);
    NextRun plan =
        catchesUp(latest, now) ? NextRun.catchingUp(latest, catchUp) : NextRun.at(after(through));
    return plan.givingUp(between(first, plan.due()));
  }

  @Override
  NextRun afterDowntime(NextRun plan, Instant end) {
    return skip(plan.due(), end, end);
  }

  @Override
  NextRun onDue(NextRun plan, Instant now) {
    Instant due = latest(plan.due(), plan.isBacklog() ? now.minus(HAND_OVER_MAX) : now);
    return due.equals(plan.due()) ? plan : NextRun.at(due).givingUp(between(plan.due(), due));
  }

  /** As in Spring, a run that outlasts its period costs ticks. A late but short one does not. */
  @Override
  NextRun afterRun(Instant due, Duration took, Instant now) {
    Instant next = after(due);
    return plausible(
        due.plus(took).isBefore(next)
            ? NextRun.at(next).asBacklog(!next.isAfter(now))
            : skip(next, now, now),
        now);
  }

  @Override
  NextRun onClockJump(NextRun plan, Duration jump, Instant now) {
    return plausible(plan, now);
  }

  /**
   * The last tick up to {@code limit}, or {@code first}. Ticks are only known ahead, so it bisects.
   */
  private Instant latest(Instant first, Instant limit) {
    Instant found = first;
    Instant end = limit;
    for (Instant next = after(found); !next.isAfter(end); next = after(found)) {
      Instant middle = next.plus(Duration.between(next, end).dividedBy(2));
      Instant later = after(middle);
      if (later.isAfter(end)) {
        found = next;
        end = middle;
      } else {
        found = later;
      }
    }
    return found;
  }

  private NextRun.@Nullable Missed between(Instant first, Instant end) {
    long count = Stream.iterate(first, end::isAfter, this::after).limit(COUNTED_MAX).count();
    return count == 0 ? null : new NextRun.Missed((int) count, ticksBetween(first, end));
  }

  @Override
  List<Instant> ticksBetween(Instant first, Instant end) {
    List<Instant> known = listed.get(List.of(first, end));
    if (known == null) {
      Deque<Instant> found = new ArrayDeque<>();
      Instant tick = end;
      while (tick.isAfter(first) && found.size() < LISTED_MAX) {
        Instant near = Times.max(first, after(tick.minus(period.multipliedBy(2))));
        tick = latest(near.isBefore(tick) ? near : first, tick.minusMillis(1));
        found.addFirst(tick);
      }
      known = List.copyOf(found);
      listed = Map.of(List.of(first, end), known);
    }
    return known;
  }

  @Override
  public String toString() {
    return ticks.toString();
  }
}
