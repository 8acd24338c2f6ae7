package io.replistore.gateway.console;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.internal.job.JobFailures;
import java.time.Duration;
import java.time.Instant;

/** Whether a job needs attention. This member's clock decides, because a browser's may be wrong. */
enum JobCondition {
  OVERDUE,
  FAILED,
  HEALTHY;

  /** Covers a failover, and the skew between the clocks of instances. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  static JobCondition of(JobSummary job, Instant now) {
    if (job.nextRun().filter(now.minus(GRACE)::isAfter).isPresent()) {
      return OVERDUE;
    }
    return JobFailures.toShow(job, now).isPresent() ? FAILED : HEALTHY;
  }
}
