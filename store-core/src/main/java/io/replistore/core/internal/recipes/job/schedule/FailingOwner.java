package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.StoredJob;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  private static final Duration READ_INTERVAL = Duration.ofSeconds(5);

  private final JobHost host;
  private final JobEvents events;
  private final FailureStreak streak = new FailureStreak();
  private final Backoff trials;
  private final Backoff absences;
  private final Duration period;
  private final Runnable onWantsAnotherOwner;

  /** Null for a job without partitions, whose one record shows nothing about other instances. */
  private final @Nullable RecipeKeys partitionRecords;

  private Instant firstFailure = Times.NEVER;
  private Instant lastFailure = Times.NEVER;
  private boolean mayWorkElsewhere;
  private long nextReadNanos;
  private long nextTrialNanos;
  private long absentUntilNanos;

  FailingOwner(JobSetup setup, Duration period, JobEvents events) {
    this.host = setup.ownership().host();
    this.events = events;
    this.trials = FailureStreak.handOvers(setup.isShared());
    boolean isLeader = setup.ownership().scope().kind() == JobKind.LEADER;
    this.period = period;
    this.partitionRecords = isLeader ? null : RecipeKind.JOB.keys(setup.id());
    this.onWantsAnotherOwner = setup.ownership()::onFailing;
    // A candidate joins again at the end of the queue, and so takes nothing from the new leader.
    Duration run = isLeader ? Duration.ZERO : period;
    this.absences = new Backoff(absence(run, RUNS_ABSENT_MIN), absence(run, RUNS_ABSENT_MAX));
    this.nextTrialNanos = host.nanos();
    this.absentUntilNanos = nextTrialNanos;
    this.nextReadNanos = nextTrialNanos;
  }

  private static Duration absence(Duration period, int runs) {
    return Collections.max(
        List.of(FailureStreak.PAUSE_MAX, Times.bounded(period.multipliedBy(runs))));
  }

  /** Every call of a run has thrown. */
  void onFailed(Throwable cause) {
    streak.onFailure(cause);
    lastFailure = host.now();
    firstFailure = Times.min(firstFailure, lastFailure);
    if (!streak.keepsFailing()) {
      return;
    }
    RecipeKeys keys = partitionRecords;
    if (keys == null) {
      onCompared(true);
    } else if (host.nanos() - nextReadNanos >= 0) {
      nextReadNanos = host.nanos() + READ_INTERVAL.toNanos();
      // A later run than the first that failed here, even if the instances start at different
      // times.
      Instant since = firstFailure.plus(period.dividedBy(2));
      host.offload(() -> compareWithOthers(keys, since));
    }
  }

  /** In an outage of a shared resource, all instances would leave the group at once. Blocks. */
  private void compareWithOthers(RecipeKeys keys, Instant since) {
    String self = host.name();
    List<JobRecord> others;
    try {
      others =
          StoredJob.of(host.store().kv().stream(keys.all(), RangeOptions::serializable))
              .records()
              .values()
              .stream()
              .filter(record -> record.last() != null && !record.last().instance().equals(self))
              .toList();
    } catch (StoreException e) {
      return; // The next failed run reads again.
    }
    boolean isPromising =
        others.isEmpty() || others.stream().anyMatch(record -> succeededAfter(record, since));
    host.post(() -> onCompared(isPromising));
  }

  private static boolean succeededAfter(JobRecord record, Instant time) {
    Instant success = record.lastSuccess();
    return success != null && success.isAfter(time);
  }

  private void onCompared(boolean isPromising) {
    mayWorkElsewhere = isPromising && streak.keepsFailing();
    onWantsAnotherOwner.run();
  }

  private void endStreak() {
    streak.reset();
    firstFailure = Times.NEVER;
    mayWorkElsewhere = false;
  }

  /** A call has succeeded here, so a failure of other partitions is not this instance's fault. */
  void onSucceeded() {
    endStreak();
    absences.reset();
    absentUntilNanos = host.nanos();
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
      endStreak();
    }
    if (active.stream().anyMatch(partition -> succeededAfter(partition.record(), lastFailure))) {
      allowTrial();
    }
    events.onFailing(streak.keepsFailing() || (isAbsent() && !ownsAny) ? streak.cause() : null);
  }

  boolean wantsAnotherOwner() {
    return isAbsent() || (mayWorkElsewhere && host.nanos() - nextTrialNanos >= 0);
  }

  boolean isAbsent() {
    return host.nanos() - absentUntilNanos < 0;
  }

  void onSteppedBack() {
    if (!isAbsent() && streak.keepsFailing()) {
      absentUntilNanos = host.nanos() + absences.next().toNanos();
      nextTrialNanos = host.nanos() + trials.next().toNanos();
    }
  }
}
