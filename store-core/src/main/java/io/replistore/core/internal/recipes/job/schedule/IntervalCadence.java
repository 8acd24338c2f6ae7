package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** A fixed delay or rate. It has no fixed times, so an overdue run is late but never missed. */
final class IntervalCadence extends Cadence {
  private final Duration period;
  private final boolean isFixedDelay;
  private final Duration initialDelay;

  /** When Spring would make this instance's first run. */
  private final Instant first;

  /** Whether the start of a sole instance begins the interval anew, as Spring's scheduler does. */
  private final boolean restartsWhenAlone;

  /** The interval of a {@code @Scheduled} method. */
  IntervalCadence(
      Duration period,
      boolean isFixedDelay,
      Instant start,
      Duration initialDelay,
      Duration catchUp) {
    this(period, isFixedDelay, start, initialDelay, catchUp, /* restartsWhenAlone= */ true);
  }

  /** A fixed delay that always counts from the last recorded run. */
  static IntervalCadence every(Duration period, Instant start, Duration catchUp) {
    return new IntervalCadence(
        period,
        /* isFixedDelay= */ true,
        start,
        Duration.ZERO,
        catchUp,
        /* restartsWhenAlone= */ false);
  }

  private IntervalCadence(
      Duration period,
      boolean isFixedDelay,
      Instant start,
      Duration initialDelay,
      Duration catchUp,
      boolean restartsWhenAlone) {
    super(catchUp);
    this.period = Times.bounded(period);
    this.isFixedDelay = isFixedDelay;
    this.restartsWhenAlone = restartsWhenAlone;
    this.initialDelay = initialDelay.isNegative() ? Duration.ZERO : Times.bounded(initialDelay);
    this.first = start.plus(this.initialDelay);
  }

  /** The wall clock may have been set back since the start. */
  private Instant first(Instant now) {
    return Times.min(first, now.plus(initialDelay));
  }

  @Override
  Duration period() {
    return period;
  }

  @Override
  Instant after(Instant time) {
    Instant origin = first(time);
    return time.isBefore(origin)
        ? origin
        : origin.plus(period.multipliedBy(Duration.between(origin, time).dividedBy(period) + 1));
  }

  @Override
  Instant following(Instant due, Instant end) {
    return (isFixedDelay ? end : due).plus(period);
  }

  @Override
  boolean isSampled(Duration interval) {
    return period.compareTo(interval) < 0;
  }

  @Override
  boolean isFixedDelay() {
    return isFixedDelay;
  }

  @Override
  NextRun resume(Takeover takeover) {
    JobRecord record = takeover.record();
    Instant now = takeover.now();
    if (takeover.from() == Takeover.From.UNRECORDED) {
      return NextRun.at(after(now));
    }
    if (record == null) {
      return NextRun.at(first(now));
    }
    Instant continued = dueAfter(record, now);
    boolean isSole =
        restartsWhenAlone && takeover.from() == Takeover.From.STARTUP && predatesStart(record);
    Instant due = isSole ? first(now) : continued;
    // An initial delay lets an instance warm up, but a series of new ones must not starve the job.
    NextRun regular =
        NextRun.at(due).notBefore(Times.min(first(now), due.plus(initialDelay.multipliedBy(2))));
    if (!record.isUnfinished() || !takeover.recordLag().isZero() || !continued.isAfter(now)) {
      return regular;
    }
    Instant interrupted = Times.min(Objects.requireNonNull(record.last()).due(), now);
    if (!catchesUp(interrupted, now)) {
      return regular.givingUp(new NextRun.Missed(interrupted));
    }
    NextRun again = NextRun.catchingUp(interrupted, catchUp);
    return first(now).isBefore(again.deadline()) ? again.notBefore(first(now)) : again;
  }

  /** A later record shows another instance, even if the owners have not been observed yet. */
  private boolean predatesStart(JobRecord record) {
    return !record.updated().isAfter(first.minus(initialDelay));
  }

  /** Counts from the last run, so that a changed period applies at once. */
  private Instant dueAfter(JobRecord record, Instant now) {
    LastRun last = record.last();
    if (last == null) {
      return Times.min(record.next(), Times.max(now.plus(period), now.plus(initialDelay)));
    }
    Instant start = Objects.requireNonNullElse(last.start(), last.due());
    Instant due = following(last.due(), Objects.requireNonNullElse(last.end(), start));
    if (due.isAfter(now.plus(period))) {
      return Times.min(record.next(), now.plus(period)); // The last owner's clock was ahead.
    }
    boolean isInInitialDelay = !record.next().isAfter(first(now));
    return isInInitialDelay ? Times.max(due, record.next()) : due;
  }

  /** As in Spring, a fixed rate makes up for slow runs; but not for the time without an owner. */
  @Override
  NextRun onDue(NextRun plan, Instant now) {
    return plan.isBacklog() || now.isBefore(plan.due().plus(period)) ? plan : NextRun.at(now);
  }

  @Override
  NextRun afterDowntime(NextRun plan, Instant end) {
    return plan;
  }

  @Override
  List<Instant> ticksBetween(Instant first, Instant end) {
    return List.of();
  }

  @Override
  NextRun afterRun(Instant due, Duration took, Instant now) {
    return NextRun.at(following(due, now)).asBacklog(true);
  }

  @Override
  NextRun onClockJump(NextRun plan, Duration jump, Instant now) {
    return plan.shifted(jump);
  }

  @Override
  public String toString() {
    return (isFixedDelay ? "fixedDelay " : "fixedRate ") + period.toMillis() + " ms";
  }
}
