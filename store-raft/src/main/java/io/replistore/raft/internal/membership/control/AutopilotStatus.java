package io.replistore.raft.internal.membership.control;

import io.replistore.api.cluster.Arrangement;
import java.time.Duration;
import java.util.Optional;

/**
 * What the autopilot has done in one term, and why it does nothing else. Times are those that the
 * leader has observed.
 *
 * @param reasonSince when {@code reason} began to hold
 * @param failure why the last step failed, at {@code endedAt}
 */
record AutopilotStatus(
    long term,
    Duration time,
    Optional<Arrangement.Step> running,
    String reason,
    Duration reasonSince,
    long done,
    long failed,
    Optional<Duration> endedAt,
    Optional<String> failure) {
  static AutopilotStatus of(long term) {
    return new AutopilotStatus(
        term,
        Duration.ZERO,
        Optional.empty(),
        "",
        Duration.ZERO,
        0,
        0,
        Optional.empty(),
        Optional.empty());
  }

  AutopilotStatus at(Duration now, String why) {
    return new AutopilotStatus(
        term,
        now,
        running,
        why,
        why.equals(reason) ? reasonSince : now,
        done,
        failed,
        endedAt,
        failure);
  }

  AutopilotStatus running(Arrangement.Step step) {
    return new AutopilotStatus(
        term, time, Optional.of(step), reason, reasonSince, done, failed, endedAt, failure);
  }

  /** A step with an unknown outcome is not {@code isDone} and has no {@code error}. */
  AutopilotStatus ended(boolean isDone, Optional<String> error) {
    return new AutopilotStatus(
        term,
        time,
        Optional.empty(),
        reason,
        reasonSince,
        done + (isDone ? 1 : 0),
        failed + (error.isPresent() ? 1 : 0),
        Optional.of(time),
        error);
  }

  Optional<Duration> sinceLastStep() {
    return endedAt.map(time::minus);
  }
}
