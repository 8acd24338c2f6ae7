package io.replistore.core.internal.recipes.job;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The latest attempt at one due time of a job, for one partition.
 *
 * @param instance the one that ran it, or that found it missed
 */
public record LastRun(
    Instant due, @Nullable Instant start, @Nullable Instant end, Outcome outcome, String instance) {
  JobSummary.Run summary(int partition) {
    return new JobSummary.Run(
        due, partition, instance, Optional.ofNullable(start), Optional.ofNullable(end), outcome);
  }

  public LastRun ended(@Nullable Instant at, Outcome how) {
    return new LastRun(due, start, at, how, instance);
  }
}
