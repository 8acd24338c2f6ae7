package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.schedule.JobEvents.Count;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Records the runs that a job's schedule starts, as {@link Rerun} does for those that an operator
 * requests. An interrupted call is planned again, and a call that never started counts as skipped
 * or missed.
 */
final class RegularRuns implements RunListener {
  private static final Duration REPEAT_PAUSE = Duration.ofSeconds(5);

  private final JobHost host;
  private final PartitionSchedules partitions;
  private final Cadence cadence;
  private final JobEvents events;
  private final Predicate<PartitionSchedule> isKept;
  private final Runnable onClosed;

  /**
   * @param isKept whether this instance continues to run the job for a partition
   * @param onClosed called on the host's loop when a run is over
   */
  RegularRuns(
      JobHost host,
      PartitionSchedules partitions,
      Cadence cadence,
      JobEvents events,
      Predicate<PartitionSchedule> isKept,
      Runnable onClosed) {
    this.host = host;
    this.partitions = partitions;
    this.cadence = cadence;
    this.events = events;
    this.isKept = isKept;
    this.onClosed = onClosed;
  }

  @Override
  public CompletableFuture<Boolean> onStart(PartitionSchedule partition, Instant due) {
    CompletableFuture<Boolean> recorded =
        CompletableFuture.completedFuture(due)
            .thenComposeAsync(time -> partitions.start(partition, time), host::post);
    return partitions.isSampled() ? CompletableFuture.completedFuture(true) : recorded;
  }

  @Override
  public void onEnd(PartitionSchedule partition, Instant due, Outcome outcome, boolean wasCalled) {
    host.post(() -> {
      if (!wasCalled && partition.undoStart(due)) {
        return;
      }
      partitions.end(partition, due, outcome);
      if (outcome == Outcome.INTERRUPTED && partition.record().isLastDueAt(due)) {
        Instant now = partitions.now();
        partition.interrupted(
            NextRun.catchingUp(due, cadence.catchUp)
                .notBefore(Times.min(now.plus(REPEAT_PAUSE), cadence.following(due, now))));
      }
    });
  }

  @Override
  public void onOver(Map<PartitionSchedule, NextRun> calls, Set<PartitionSchedule> started) {
    host.post(() -> {
      calls.forEach((partition, plan) -> {
        partition.ended();
        if (!started.contains(partition)) {
          onNotStarted(partition, plan);
        }
      });
      onClosed.run();
    });
  }

  private void onNotStarted(PartitionSchedule partition, NextRun plan) {
    boolean isRepeated =
        partition.record().isUnfinished() && !partitions.now().isAfter(plan.deadline());
    boolean isPassedOn = !isKept.test(partition) && !partition.isOvertaken(plan.due());
    if (isPassedOn || isRepeated) {
      events.add(Count.SKIPPED);
    } else {
      partitions.miss(partition, plan.due());
    }
  }
}
