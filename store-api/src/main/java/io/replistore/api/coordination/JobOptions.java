package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;

/**
 * Options for a {@link ScheduledJob}. Durations are at most 3,650 days.
 *
 * @param partitions from 1 to {@link PartitionGroup#COUNT_MAX}, to spread the job over the
 *     instances: each run calls the handler once for each partition, on its owner. With 0, one
 *     instance makes one call
 * @param catchUp how long after its due time a run may still start if a crash or an outage has
 *     prevented or interrupted it. Only the latest such run starts, and at most three times if it
 *     keeps ending in a crash. Once two partitions have used up these attempts, no other partition
 *     catches up on that run. With zero, the run is reported as missed instead
 * @param runTimeout how long one call may take. The call is then interrupted and not repeated, and
 *     another instance takes the job over. Zero sets no limit
 * @param drainTimeout how long {@link ScheduledJob#close} waits for a run before it interrupts it
 * @since 0.6.0
 */
public record JobOptions(
    int partitions, Duration catchUp, Duration runTimeout, Duration drainTimeout) {
  private static final Duration DURATION_MAX = Duration.ofDays(3_650);

  /** No partitions, no catch-up, no limit for a run, and 20 s to drain. */
  public static final JobOptions DEFAULT =
      new JobOptions(0, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(20));

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if a value is out of range
   */
  public JobOptions {
    if (partitions < 0 || partitions > PartitionGroup.COUNT_MAX) {
      throw new InvalidArgumentException(
          "partitions",
          Integer.toString(partitions),
          "must be from 1 to " + PartitionGroup.COUNT_MAX + ", or 0 for none");
    }
    check("catchUp", catchUp);
    check("runTimeout", runTimeout);
    check("drainTimeout", drainTimeout);
  }

  private static void check(String name, Duration value) {
    if (value.isNegative() || value.compareTo(DURATION_MAX) > 0) {
      throw InvalidArgumentException.ofDuration(
          name, value, "must be from 0 to " + DURATION_MAX.toDays() + " days");
    }
  }

  /** Runs the job once per partition. The count must be the same on all instances. */
  public JobOptions partitions(int count) {
    return new JobOptions(count, catchUp, runTimeout, drainTimeout);
  }

  /** Repeats the latest run after a crash or an outage. Make the job idempotent. */
  public JobOptions catchUp(Duration window) {
    return new JobOptions(partitions, window, runTimeout, drainTimeout);
  }

  /** Sets the longest time for one call. */
  public JobOptions runTimeout(Duration timeout) {
    return new JobOptions(partitions, catchUp, timeout, drainTimeout);
  }

  /** Sets how long closing waits for a run. */
  public JobOptions drainTimeout(Duration timeout) {
    return new JobOptions(partitions, catchUp, runTimeout, timeout);
  }
}
