package io.replistore.gateway.console;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Problem;
import io.replistore.api.internal.ProblemRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Whether a job needs attention. This member's clock decides, because a browser's may be wrong. */
enum JobCondition {
  OVERDUE,
  FAILED,
  HEALTHY;

  static JobCondition of(JobSummary job, Instant now) {
    List<Problem> problems = new ArrayList<>();
    new ProblemRules("", problems::add).job(job, now);
    if (problems.isEmpty()) {
      return HEALTHY;
    }
    return problems.getFirst().kind() == Problem.Kind.JOB_OVERDUE ? OVERDUE : FAILED;
  }
}
