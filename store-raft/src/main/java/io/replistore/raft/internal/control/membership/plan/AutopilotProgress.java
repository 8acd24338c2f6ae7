package io.replistore.raft.internal.control.membership.plan;

import io.replistore.api.cluster.AutopilotStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * What the autopilot has done in one term, and why it does nothing else. Times are those that the
 * leader has observed.
 *
 * @param reasonSince when {@code reason} began to hold
 */
record AutopilotProgress(
    long term,
    Duration time,
    Optional<AutopilotStatus.Step> running,
    String reason,
    Duration reasonSince,
    History history) {
  /** The steps that have ended; {@code failure} is why the last one failed, at {@code endedAt}. */
  record History(long done, long failed, Optional<Duration> endedAt, Optional<String> failure) {}

  static AutopilotProgress of(long term) {
    History none = new History(0, 0, Optional.empty(), Optional.empty());
    return new AutopilotProgress(term, Duration.ZERO, Optional.empty(), "", Duration.ZERO, none);
  }

  AutopilotProgress at(Duration now, String why) {
    Duration since = why.equals(reason) ? reasonSince : now;
    return new AutopilotProgress(term, now, running, why, since, history);
  }

  AutopilotProgress running(AutopilotStatus.Step step) {
    return new AutopilotProgress(term, time, Optional.of(step), reason, reasonSince, history);
  }

  /** A step with an unknown outcome is not {@code isDone} and has no {@code error}. */
  AutopilotProgress ended(boolean isDone, Optional<String> error) {
    long done = history.done() + (isDone ? 1 : 0);
    long failed = history.failed() + (error.isPresent() ? 1 : 0);
    History next = new History(done, failed, Optional.of(time), error);
    return new AutopilotProgress(term, time, Optional.empty(), reason, reasonSince, next);
  }

  AutopilotStatus.Steps steps() {
    return new AutopilotStatus.Steps(
        history.done(), history.failed(), history.endedAt().map(time::minus));
  }
}
