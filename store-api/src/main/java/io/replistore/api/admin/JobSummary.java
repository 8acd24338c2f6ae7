package io.replistore.api.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The recorded runs of a scheduled job, and its next due time.
 *
 * @param id the ID of the job, unique in the store
 * @param name the name that the job was scheduled with; under Spring, its class and method
 * @param scope the name of the job's election or partition group
 * @param isPartitioned whether {@code scope} is a partition group
 * @param lastRun the latest run; for a partitioned job, that of the partition with the worst
 *     outcome
 * @param lastFailure the latest run that did not succeed and was neither repeated successfully nor
 *     dismissed. A tick that was missed within the last day takes precedence over failures that a
 *     success has followed. Each partition keeps its last 8 series of equally spaced failures, and
 *     up to 1,000 ticks of one outage. If the latest runs of a series were repeated or dismissed,
 *     the instance is still that of its latest run
 * @param lastSuccess the time of the latest success; for a partitioned job, the oldest such time
 *     among the partitions. Empty until each partition has succeeded
 * @param nextRun the next due time, which is in the past if the job is overdue
 * @param failures the runs that did not succeed and were neither repeated successfully nor
 *     dismissed, oldest first
 */
public record JobSummary(
    String id,
    String name,
    String scope,
    boolean isPartitioned,
    Optional<Run> lastRun,
    Optional<Run> lastFailure,
    Optional<Instant> lastSuccess,
    Optional<Instant> nextRun,
    List<FailedRuns> failures) {

  /** Copies the list. */
  public JobSummary {
    failures = List.copyOf(failures);
  }

  /**
   * A series of equally spaced runs that did not succeed, for at least one partition. Pass its
   * first and last due time to {@link Admin#rerun(String, Instant, Instant)} or {@link
   * Admin#dismiss}.
   *
   * @param first the oldest due time
   * @param last the newest due time
   * @param count the number of due times
   * @param outcome the result of each run
   */
  public record FailedRuns(Instant first, Instant last, long count, Outcome outcome) {}

  /**
   * One run of a job.
   *
   * @param due the time at which the run was due
   * @param partition the partition of the run; 0 for a job that is not partitioned
   * @param instance the instance that ran the job, or that detected the missed run
   * @param start when the run started; empty if the run was missed, or its start is no longer known
   * @param end when the run ended; empty if the run is in progress, or its end is unknown
   * @param outcome the result of the run
   */
  public record Run(
      Instant due,
      int partition,
      String instance,
      Optional<Instant> start,
      Optional<Instant> end,
      Outcome outcome) {}

  /** The result of a run, from the worst to the best. */
  public enum Outcome {
    /** The run was never started. */
    MISSED,
    /** The run exceeded its {@code runTimeout}. */
    TIMED_OUT,
    /** The run threw an exception. */
    FAILED,
    /** A crash, a lost session or a shutdown ended the run. */
    INTERRUPTED,
    /** The run has not ended yet. */
    RUNNING,
    /** The run returned normally. */
    SUCCEEDED
  }
}
