package io.replistore.api.coordination;

/** The work of a {@link ScheduledJob}. */
@FunctionalInterface
public interface JobHandler {
  /**
   * Does the work of one run. A partitioned job calls this method once per partition. The run has
   * succeeded if this method returns without having been interrupted, and has failed if it throws.
   */
  void run(JobRun run) throws Exception;
}
