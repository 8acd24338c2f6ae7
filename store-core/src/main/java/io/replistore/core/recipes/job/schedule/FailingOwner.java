package io.replistore.core.recipes.job.schedule;

import io.replistore.core.recipes.job.Times;
import io.replistore.core.recipes.job.ownership.JobHost;
import io.replistore.core.recipes.job.ownership.JobKind;
import io.replistore.core.recipes.session.FailureStreak;
import io.replistore.core.time.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Applies the {@linkplain FailureStreak rule for failing owners} to one job. This instance steps
 * back when the job keeps failing here. If the job then fails everywhere, moving it does not help,
 * so further trials become rare until some instance has succeeded. The state belongs to the host's
 * loop.
 */
final class FailingOwner {
  /** An instance gets its partitions back when it joins again, so it stays away for some runs. */
  private static final int RUNS_ABSENT_MIN = 8;

  private static final int RUNS_ABSENT_MAX = 256;

  private final JobHost host;
  private final JobEvents events;
  private final FailureStreak streak = new FailureStreak();
  private final Backoff trials;
  private final Backoff absences;
  private Instant lastFailure = Times.NEVER;
  private long nextTrialNanos;
  private long absentUntilNanos;

  FailingOwner(JobSetup setup, Duration period, JobEvents events) {
    this.host = setup.ownership().host();
    this.events = events;
    this.trials =
        setup.isShared()
            ? new Backoff(Duration.ofMinutes(30), Duration.ofDays(1))
            : new Backoff(FailureStreak.PAUSE_MAX, Duration.ofMinutes(15));
    // A candidate joins again at the end of the queue, and so takes nothing from the new leader.
    Duration run = setup.ownership().scope().kind() == JobKind.LEADER ? Duration.ZERO : period;
    this.absences = new Backoff(absence(run, RUNS_ABSENT_MIN), absence(run, RUNS_ABSENT_MAX));
    this.nextTrialNanos = host.nanos();
    this.absentUntilNanos = nextTrialNanos;
  }

  private static Duration absence(Duration period, int runs) {
    return Collections.max(
        List.of(FailureStreak.PAUSE_MAX, Times.bounded(period.multipliedBy(runs))));
  }

  /** Every call of a run has thrown. Returns whether the job keeps failing. */
  boolean onFailed(Throwable cause) {
    streak.onFailure(cause);
    lastFailure = host.now();
    return streak.keepsFailing();
  }

  /** A call has succeeded here, so a failure of other partitions is not this instance's fault. */
  void onSucceeded() {
    streak.reset();
    absences.reset();
    allowTrial();
  }

  private void allowTrial() {
    trials.reset();
    nextTrialNanos = host.nanos();
    lastFailure = Times.NEVER;
  }

  /** Reports to health, and takes the successes of other instances from the adopted records. */
  void review(List<PartitionSchedule> active, boolean ownsAny) {
    if (!ownsAny) {
      streak.reset();
    }
    if (active.stream()
        .map(partition -> partition.record.lastSuccess())
        .anyMatch(success -> success != null && success.isAfter(lastFailure))) {
      allowTrial();
    }
    events.onFailing(streak.keepsFailing() || (isAbsent() && !ownsAny) ? streak.cause() : null);
  }

  boolean wantsAnotherOwner() {
    return isAbsent() || (streak.keepsFailing() && host.nanos() - nextTrialNanos >= 0);
  }

  private boolean isAbsent() {
    return host.nanos() - absentUntilNanos < 0;
  }

  void onSteppedBack() {
    if (!isAbsent() && streak.keepsFailing()) {
      absentUntilNanos = host.nanos() + absences.next().toNanos();
      nextTrialNanos = host.nanos() + trials.next().toNanos();
    }
  }
}
