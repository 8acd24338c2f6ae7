package io.replistore.spring.internal.jobs.schedule;

import io.replistore.core.recipes.job.JobRecord;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a new owner knows about a job for one partition.
 *
 * @param vacantSince since when this instance has been ready, and has seen no other owner
 * @param standingBySince since when this instance could have taken over at once; a release before
 *     that was followed by downtime
 * @param switchedOffUntil until when the job was disabled or paused; the epoch if it was not
 * @param recordLag for how long after the record its owner may have started runs without writing
 */
record Takeover(
    @Nullable JobRecord record,
    Takeover.From from,
    Instant vacantSince,
    Instant standingBySince,
    Instant switchedOffUntil,
    Duration recordLag,
    Instant now) {
  /** Whether the previous owner has released the job while no instance stood by. */
  boolean followsDowntime() {
    return record != null && record.isReleased() && record.updated().isBefore(standingBySince);
  }

  /** The previous owner. */
  enum From {
    /** This instance has just started, and is the only one. */
    STARTUP,
    /** One that records its runs. */
    RECORDING,
    /** One that may have run the job after the record was written, such as release 0.4.0. */
    UNRECORDED
  }
}
