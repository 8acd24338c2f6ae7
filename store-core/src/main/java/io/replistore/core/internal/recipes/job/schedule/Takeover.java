package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.JobRecord;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a new owner knows about a job for one partition.
 *
 * @param vacantSince since when this instance has been ready, and has seen no other owner
 * @param followsDowntime whether no instance stood by when the job lost its owner
 * @param isNextUnstarted whether no owner can have started the next run of the record, even if the
 *     record was not released
 * @param switchedOffUntil until when the job was disabled or paused; the epoch if it was not
 * @param recordLag for how long after the record its owner may have started runs without writing
 */
record Takeover(
    @Nullable JobRecord record,
    Takeover.From from,
    Instant vacantSince,
    boolean followsDowntime,
    boolean isNextUnstarted,
    Instant switchedOffUntil,
    Duration recordLag,
    Instant now) {

  /** The previous owner. */
  enum From {
    /** This instance has just started, and is the only one. */
    STARTUP,
    /** None, while the application had stopped its jobs without ending. */
    PAUSE,
    /** One that records its runs. */
    RECORDING,
    /** One that may have run the job after the record was written, such as release 0.4.0. */
    UNRECORDED
  }
}
