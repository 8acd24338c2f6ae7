package io.replistore.core.internal.store.lease;

import io.replistore.api.error.InvalidConfigException;
import java.time.Duration;

/**
 * The limits and intervals of a {@link Lessor}.
 *
 * @param tick the timer resolution: expiry is proposed at most this long after the deadline
 * @param expireIdsMax the maximum number of leases per expiry proposal
 * @param expireInFlightMax the maximum number of expiry proposals in flight; further leases wait
 *     and stay alive meanwhile
 * @param retryDelay the delay before the leases of a failed expiry proposal are proposed again
 * @param proposalTimeout the time after which a proposal without an outcome counts as failed
 * @param checkpointIntervalMin the shortest interval between two checkpoints of a lease. The first
 *     checkpoint is taken after half the TTL without a renewal, or this long after a leader change,
 *     and a failed one is repeated when the period without a renewal has doubled
 * @param checkpointIntervalMax the longest interval between two checkpoints of a lease that is not
 *     renewed
 * @param checkpointEntriesMax the maximum number of leases per checkpoint; one checkpoint is in
 *     flight at a time
 * @param inheritedPerSecondMax the rate limit for expirations of leases that were not renewed since
 *     the last leader change. It only delays leases that are already due
 * @param waitingRenewalsMax how many renewals of one lease may wait for its end or for a
 *     checkpoint; further ones are rejected with {@link
 *     io.replistore.api.error.OverloadedException}
 * @param clockInterval how often the replicated clock is written while it has deadlines, and
 *     therefore how much time a leader change forgets
 * @param trackedMax with this many tracked leases, a renewal no longer moves a lease to the heap
 */
public record LessorOptions(
    Duration tick,
    int expireIdsMax,
    int expireInFlightMax,
    Duration retryDelay,
    Duration proposalTimeout,
    Duration checkpointIntervalMin,
    Duration checkpointIntervalMax,
    int checkpointEntriesMax,
    int inheritedPerSecondMax,
    int waitingRenewalsMax,
    Duration clockInterval,
    long trackedMax) {

  public static final LessorOptions DEFAULT =
      new LessorOptions(
          Duration.ofMillis(100),
          500,
          4,
          Duration.ofMillis(500),
          Duration.ofSeconds(3),
          Duration.ofSeconds(1),
          Duration.ofMinutes(5),
          1_000,
          5_000,
          100,
          Duration.ofSeconds(1),
          100_000);

  /**
   * Validates the options.
   *
   * @throws InvalidConfigException if one is not positive, or the tick is below a millisecond
   */
  public LessorOptions {
    if (tick.compareTo(Duration.ofMillis(1)) < 0) {
      throw new InvalidConfigException("tick", tick.toString(), "must be at least a millisecond");
    }
    requirePositive("expireIdsMax", expireIdsMax);
    requirePositive("expireInFlightMax", expireInFlightMax);
    requirePositive("retryDelay", retryDelay);
    requirePositive("proposalTimeout", proposalTimeout);
    requirePositive("checkpointIntervalMin", checkpointIntervalMin);
    requirePositive("checkpointIntervalMax", checkpointIntervalMax);
    requirePositive("checkpointEntriesMax", checkpointEntriesMax);
    requirePositive("inheritedPerSecondMax", inheritedPerSecondMax);
    requirePositive("waitingRenewalsMax", waitingRenewalsMax);
    requirePositive("clockInterval", clockInterval);
  }

  public LessorOptions withTick(Duration tick) {
    return new LessorOptions(
        tick,
        expireIdsMax,
        expireInFlightMax,
        retryDelay,
        proposalTimeout,
        checkpointIntervalMin,
        checkpointIntervalMax,
        checkpointEntriesMax,
        inheritedPerSecondMax,
        waitingRenewalsMax,
        clockInterval,
        trackedMax);
  }

  /** These options with another number of leases in one proposal to expire. */
  public LessorOptions withExpireIdsMax(int count) {
    return new LessorOptions(
        tick,
        count,
        expireInFlightMax,
        retryDelay,
        proposalTimeout,
        checkpointIntervalMin,
        checkpointIntervalMax,
        checkpointEntriesMax,
        inheritedPerSecondMax,
        waitingRenewalsMax,
        clockInterval,
        trackedMax);
  }

  /** These options with other bounds for the replicated clock. */
  public LessorOptions withClock(Duration interval, long trackedLeasesMax) {
    return new LessorOptions(
        tick,
        expireIdsMax,
        expireInFlightMax,
        retryDelay,
        proposalTimeout,
        checkpointIntervalMin,
        checkpointIntervalMax,
        checkpointEntriesMax,
        inheritedPerSecondMax,
        waitingRenewalsMax,
        interval,
        trackedLeasesMax);
  }

  private static void requirePositive(String name, int value) {
    if (value <= 0) {
      throw new InvalidConfigException(name, Integer.toString(value), "must be positive");
    }
  }

  private static void requirePositive(String name, Duration value) {
    if (value.isZero() || value.isNegative()) {
      throw new InvalidConfigException(name, value.toString(), "must be positive");
    }
  }
}
