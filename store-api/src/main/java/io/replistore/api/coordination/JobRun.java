package io.replistore.api.coordination;

import java.time.Instant;

/**
 * One call of a {@link JobHandler}. Its guard holds while this instance owns the job, or the job's
 * partition; see {@link Fenced}.
 */
public interface JobRun extends Fenced {
  /**
   * When the run was due. A run that starts late or is repeated keeps its due time, so use this
   * time instead of the clock to choose the period to process, and as the idempotency key.
   *
   * <p>A job with fixed due times that calls this method in every run gets each run of a downtime
   * of up to 5 minutes. Other jobs get one late run.
   */
  Instant dueTime();

  /**
   * The number of the partition; 0 if the job has no {@linkplain JobOptions#partitions partitions}.
   */
  int partition();
}
