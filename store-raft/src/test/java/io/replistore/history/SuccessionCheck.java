package io.replistore.history;

import io.replistore.history.LockHistory.Stay;
import io.replistore.history.LockHistory.Wait;
import io.replistore.history.Owners.Reign;
import java.time.Duration;

/**
 * Waiters acquire within a bounded time: O6. The owner is always the oldest waiter. A failed owner
 * is replaced when its lease expires at the latest, and its successor is notified promptly, so the
 * sum of both delays is the bound.
 */
final class SuccessionCheck {
  private final History history;
  private final ChangeLog log;
  private final Owners owners;
  private final Timeline timeline;
  private final Duration slack;
  private final Report report;

  /**
   * @param slack the delay that is allowed beyond the TTL in the absence of faults
   */
  SuccessionCheck(
      History history,
      ChangeLog log,
      Owners owners,
      Timeline timeline,
      Duration slack,
      Report report) {
    this.history = history;
    this.log = log;
    this.owners = owners;
    this.timeline = timeline;
    this.slack = slack;
    this.report = report;
  }

  void run() {
    for (Stay stay : history.locks().stays()) {
      owners.of(stay.directory()).stream()
          .filter(reign -> reign.lease().equals(stay.lease()))
          .forEach(reign -> check(stay, reign));
    }
  }

  private void check(Stay stay, Reign reign) {
    long from = timeline.knownAt(reign.from());
    long to = endOf(reign);
    checkInTime("is gone, and has no successor", stay, reign, Math.max(from, stay.left()), to);
    for (Wait wait : stay.waits()) {
      long begun = Math.max(from, wait.from());
      checkInTime("is not notified of its turn", stay, reign, begun, Math.min(to, wait.to()));
    }
  }

  /** When the end was first observed, which without faults is soon after it happened. */
  private long endOf(Reign reign) {
    long until = reign.untilExclusive();
    return until == Long.MAX_VALUE
        ? history.ends().stream().mapToLong(History.End::time).min().orElse(0)
        : Math.min(log.at(until).seen(), timeline.knownAt(until));
  }

  private void checkInTime(String what, Stay stay, Reign reign, long from, long to) {
    if (from == Operation.NEVER) {
      return;
    }
    report.check(Check.O6);
    long due = from + stay.ttl().plus(slack).toNanos();
    if (to > due && history.isFaultFree(from, to)) {
      report.violation(
          Check.O6,
          reign.from(),
          reign.key() + " " + what + " for " + Duration.ofNanos(to - from).toMillis() + " ms",
          stay);
    }
  }
}
