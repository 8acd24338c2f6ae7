package io.replistore.api.coordination;

/**
 * The work of a {@link ScheduledJob}.
 *
 * @since 0.6.0
 */
@FunctionalInterface
public interface JobHandler {
  /**
   * Makes one run, or for a partitioned job the part of one partition. The run has succeeded if
   * this method returns without having been interrupted, and has failed if it throws.
   */
  void run(JobRun run) throws Exception;
}
