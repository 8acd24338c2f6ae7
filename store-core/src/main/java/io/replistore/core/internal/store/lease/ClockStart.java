package io.replistore.core.internal.store.lease;

import java.time.Duration;

/**
 * How the leader of {@code term} continues the replicated clock.
 *
 * @param pause delays the stored deadlines. With {@link Lessor#COMMIT_WAIT_MAX}, the pause makes up
 *     for the commits that an earlier leader has waited for, and lets waiting renewals arrive
 */
public record ClockStart(long term, Schedule stored, Duration pause) {
  long pauseNanos() {
    return stored.leases() == 0 ? 0 : pause.toNanos();
  }
}
