package io.replistore.api.internal.job;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.admin.JobSummary.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether a job's last failure still matters. It stays stored until a rerun, which is optional. */
public final class JobFailures {
  private static final Duration RECENT = Duration.ofDays(1);

  private JobFailures() {}

  /** A recent failure that is a missed tick, or that no success has followed. */
  public static Optional<Run> toAlert(JobSummary job, Instant now) {
    return job.lastFailure()
        .filter(run -> isRecent(run, now))
        .filter(run -> run.outcome() == Outcome.MISSED || !isSuperseded(run, job));
  }

  /** Includes {@link #toAlert}. Any deployment may interrupt a run, so a success clears that. */
  public static Optional<Run> toShow(JobSummary job, Instant now) {
    return job.lastFailure()
        .filter(run ->
            !isSuperseded(run, job)
                || (isRecent(run, now) && run.outcome() != Outcome.INTERRUPTED));
  }

  /** Whether {@code failure} is less than a day before {@code now}. */
  public static boolean isRecent(Run failure, Instant now) {
    return time(failure).isAfter(now.minus(RECENT));
  }

  /** The rerun of an earlier due time is a later success, but not a later run. */
  private static boolean isSuperseded(Run failure, JobSummary job) {
    return job.lastSuccess().filter(time(failure)::isBefore).isPresent()
        && job.lastRun().map(Run::due).filter(failure.due()::equals).isEmpty();
  }

  private static Instant time(Run run) {
    return run.end().or(run::start).orElse(run.due());
  }
}
