package io.replistore.gateway.console;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.admin.JobSummary.Run;
import java.time.Duration;
import java.time.Instant;

/** Whether a job needs attention. This member's clock decides, because a browser's may be wrong. */
enum JobCondition {
  OVERDUE,
  FAILED,
  HEALTHY;

  /** Covers a failover, and the skew between the clocks of instances. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  /** How long a failure counts although later runs have succeeded. */
  private static final Duration RECENT = Duration.ofDays(1);

  static JobCondition of(JobSummary job, Instant now) {
    if (job.nextRun().filter(now.minus(GRACE)::isAfter).isPresent()) {
      return OVERDUE;
    }
    boolean hasFailed =
        job.lastRun().filter(JobCondition::isFailure).isPresent()
            || job.lastFailure().map(Run::due).filter(now.minus(RECENT)::isBefore).isPresent();
    return hasFailed ? FAILED : HEALTHY;
  }

  private static boolean isFailure(Run run) {
    return run.outcome() != Outcome.SUCCEEDED && run.outcome() != Outcome.RUNNING;
  }
}
