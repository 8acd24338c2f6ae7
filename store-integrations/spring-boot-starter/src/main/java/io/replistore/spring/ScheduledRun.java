package io.replistore.spring;

import io.replistore.core.internal.recipes.job.ownership.FencedRun;
import java.time.Instant;
import java.util.Optional;

/**
 * The scheduled run of an {@link OnLeader} or {@link OnPartitions} method that the calling thread
 * executes.
 */
public final class ScheduledRun {
  private ScheduledRun() {}

  /**
   * When the run was due; empty if the application has called the method itself. A run that starts
   * late, or that {@link OnLeader#catchUp} repeats, keeps the due time of its tick. So use it
   * instead of the clock to choose the period to process, and as the idempotency key of the run's
   * effects.
   *
   * <p>A cron job that calls this method in every run gets each tick of a downtime of up to 5
   * minutes. Other jobs get one late run.
   */
  public static Optional<Instant> dueTime() {
    return FencedRun.dueTime();
  }
}
