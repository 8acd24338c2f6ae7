package io.replistore.api.internal.job;

import io.replistore.api.admin.JobSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether a job is late enough to show it as a problem. */
public final class JobDelays {
  /** Covers a failover, and the skew between the clocks of instances. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  /** How long a run may delay the next one, as in the alert rules. */
  private static final Duration OVERRUN_MAX = Duration.ofMinutes(15);

  private JobDelays() {}

  /** The due time of the next run, if that is overdue. */
  public static Optional<Instant> overdueSince(JobSummary job, Instant now) {
    boolean isRunning =
        job.lastRun().filter(run -> run.outcome() == JobSummary.Outcome.RUNNING).isPresent();
    return job.nextRun().filter(now.minus(isRunning ? OVERRUN_MAX : WAIT_MAX)::isAfter);
  }
}
