package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;

/**
 * Options for a {@link ScheduledJob}. Durations are at most 3,650 days.
 *
 * @param partitions from 1 to {@link PartitionGroup#COUNT_MAX}, to spread the job over the
 *     instances: each run calls the handler once for each partition, on its owner. With 0, one
 *     instance makes one call
 * @param catchUp how long after its due time a run may still start if it was interrupted or
 *     {@linkplain Schedule missed}. Only the latest such run starts, and at most three times if it
 *     keeps ending in a crash. Once two partitions have used up these attempts, no other partition
 *     catches up on that run. With zero, the run is reported as missed instead
 * @param runTimeout how long one call may take. The call is then interrupted and not repeated, and
 *     another instance takes the job over. Zero sets no limit
 * @param drainTimeout how long {@link ScheduledJob#close} waits for a run before it interrupts it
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

  /**
   * Runs the job once per partition. The count must be the same on all instances.
   *
   * <p>A deployment may add, change or remove this option; see {@code ScheduledJob}. If any old
   * partition has failed or omitted a tick, that tick is listed for all new ones.
   *
   * <ul>
   *   <li>The new partitions inherit the latest 8 series of failures in total, although each old
   *       one may have had 8.
   *   <li>If all old partitions have left the same tick unfinished, {@code catchUp} repeats it. Any
   *       other unfinished tick is only listed.
   *   <li>Requested reruns carry over. In a full store, request them again after you have added or
   *       removed the option.
   *   <li>Adding or removing the option deletes the old records.
   *   <li>With Spring, all this applies to a new {@code count}. Replacing {@code @OnLeader} with
   *       {@code @OnPartitions} creates a new job, as a rename does.
   * </ul>
   *
   * <p>One name with and without {@code partitions} is two jobs if one instance schedules both with
   * the same {@code SessionRecipes}, or if their records show that they already run side by side.
   * Prefer two names, because the records no longer show that once one job has lost its records, or
   * is more than a day overdue. One job then waits for the other, and takes over its records.
   */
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
