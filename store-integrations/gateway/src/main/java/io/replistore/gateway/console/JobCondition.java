package io.replistore.gateway.console;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.internal.job.JobDelays;
import io.replistore.api.internal.job.JobFailures;
import java.time.Instant;

/** Whether a job needs attention. This member's clock decides, because a browser's may be wrong. */
enum JobCondition {
  OVERDUE,
  FAILED,
  HEALTHY;

  static JobCondition of(JobSummary job, Instant now) {
    if (JobDelays.overdueSince(job, now).isPresent()) {
      return OVERDUE;
    }
    return JobFailures.toShow(job, now).isPresent() ? FAILED : HEALTHY;
  }
}
