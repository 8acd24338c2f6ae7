package io.replistore.api.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the store has recorded of a scheduled job.
 *
 * @param id unique in the store
 * @param name the name that it was scheduled with; under Spring, its class and method
 * @param scope the name of its election or partition group
 * @param isPartitioned whether {@code scope} is a partition group
 * @param lastRun of several partitions, the one with the worst outcome
 * @param lastFailure the latest run that did not succeed, until it is repeated successfully or
 *     dismissed; then the one before it. A tick that was missed within a day precedes failures that
 *     a success has followed. Each partition keeps its last 8 series of equally spaced failures,
 *     and up to 1,000 ticks of one outage
 * @param lastSuccess of several partitions, the oldest; empty until each has succeeded
 * @param nextRun in the past if the job is overdue
 * @param failures the runs that did not succeed and were neither repeated successfully nor
 *     dismissed, oldest first; since 0.6.0
 * @since 0.5.0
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

  /**
   * Copies the list.
   *
   * @since 0.6.0
   */
  public JobSummary {
    failures = List.copyOf(failures);
  }

  /** Creates a summary without series of failures. */
  public JobSummary(
      String id,
      String name,
      String scope,
      boolean isPartitioned,
      Optional<Run> lastRun,
      Optional<Run> lastFailure,
      Optional<Instant> lastSuccess,
      Optional<Instant> nextRun) {
    this(id, name, scope, isPartitioned, lastRun, lastFailure, lastSuccess, nextRun, List.of());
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
   * @since 0.6.0
   */
  public record FailedRuns(Instant first, Instant last, long count, Outcome outcome) {}

  /**
   * One run.
   *
   * @param due its due time
   * @param partition 0 for a job that is not partitioned
   * @param instance the one that ran it, or that found it missed
   * @param start empty if it was missed, or its start is no longer known
   * @param end empty if it is running, or its end is unknown
   * @param outcome its result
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
    /** It was never started. */
    MISSED,
    /** It exceeded its {@code runTimeout}. */
    TIMED_OUT,
    /** It threw an exception. */
    FAILED,
    /** A crash, a lost session or a shutdown ended it. */
    INTERRUPTED,
    /** It has not ended yet. */
    RUNNING,
    /** It returned normally. */
    SUCCEEDED
  }
}
