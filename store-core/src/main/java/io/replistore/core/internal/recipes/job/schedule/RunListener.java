package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Records the progress of a {@link DueRun}. Any thread may call it. */
interface RunListener {
  /** Completes with whether the call may begin. */
  CompletableFuture<Boolean> onStart(PartitionSchedule partition, Instant due);

  /** Follows each {@link #onStart}. */
  void onEnd(PartitionSchedule partition, Instant due, Outcome outcome, boolean wasCalled);

  /** The run has returned, or will never be executed. */
  void onOver(Map<PartitionSchedule, NextRun> calls, Set<PartitionSchedule> started);
}
