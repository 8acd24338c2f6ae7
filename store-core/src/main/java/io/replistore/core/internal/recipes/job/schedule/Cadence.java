package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** When the runs of a job are due. Pure functions of their arguments. */
abstract sealed class Cadence permits CronCadence, IntervalCadence {
  /** How late a missed or interrupted run may start; zero if it is not repeated. */
  final Duration catchUp;

  Cadence(Duration catchUp) {
    this.catchUp = Times.bounded(catchUp);
  }

  final boolean catchesUp(Instant due, Instant now) {
    return !catchUp.isZero() && !now.isAfter(due.plus(catchUp));
  }

  /** The usual time between two runs. */
  abstract Duration period();

  /** The first due time after {@code time} on this instance's own schedule. */
  abstract Instant after(Instant time);

  /** The due time of the run that follows one which was {@code due}, and ends at {@code end}. */
  abstract Instant following(Instant due, Instant end);

  /**
   * Whether runs are too frequent to record each, if one record per {@code interval} is the budget.
   */
  abstract boolean isSampled(Duration interval);

  /** Whether the next run counts from the end of the previous one. */
  abstract boolean isFixedDelay();

  /** How a new owner continues. */
  abstract NextRun resume(Takeover takeover);

  /**
   * What follows the one late run that stands for all runs of a downtime, which lasted until {@code
   * end}.
   */
  abstract NextRun afterDowntime(NextRun plan, Instant end);

  /**
   * The fixed due times from {@code first} until before {@code end}; only the latest of very many.
   */
  abstract List<Instant> ticksBetween(Instant first, Instant end);

  /** The run to start {@code now}, which may be long after the time of {@code plan}. */
  abstract NextRun onDue(NextRun plan, Instant now);

  /** What follows a run that has occupied the scheduler for {@code took}. */
  abstract NextRun afterRun(Instant due, Duration took, Instant now);

  /** The plan after the wall clock has been set. */
  abstract NextRun onClockJump(NextRun plan, Duration jump, Instant now);
}
