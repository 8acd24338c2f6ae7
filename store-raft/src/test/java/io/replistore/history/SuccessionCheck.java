package io.replistore.history;

import io.replistore.history.LockHistory.Stay;
import io.replistore.history.LockHistory.Wait;
import io.replistore.history.Owners.Reign;
import java.time.Duration;

/**
 * Nobody keeps others waiting for long: O6. The owner is always the one that came first. One that
 * has gone is followed when its lease ends, at the latest, and one that waits is told soon that it
 * is its turn; so the next one holds within both.
 */
final class SuccessionCheck {
  private final History history;
  private final ChangeLog log;
  private final Owners owners;
  private final Timeline timeline;
  private final Duration slack;
  private final Report report;

  /**
   * @param slack how much longer than a time to live something may take where nothing was done to
   *     the members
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
    checkInTime("has gone, and nobody follows", stay, reign, Math.max(from, stay.left()), to);
    for (Wait wait : stay.waits()) {
      long begun = Math.max(from, wait.from());
      checkInTime("is not told of its turn", stay, reign, begun, Math.min(to, wait.to()));
    }
  }

  /** When others knew that it was over: where nothing hinders them, soon after it was. */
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
    if (to > due && history.isCalm(from, to)) {
      report.violation(
          Check.O6,
          reign.from(),
          reign.key() + " " + what + " for " + Duration.ofNanos(to - from).toMillis() + " ms",
          stay);
    }
  }
}
