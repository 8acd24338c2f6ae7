package io.replistore.history;

import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.history.Outcome.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Leases live for their TTL and not much longer: L1, L2, L4. Neither a leader change nor a
 * wall-clock jump may shorten them, which L1 covers in runs with such faults.
 */
final class LeaseCheck {
  private final History history;
  private final LeaseEnds ends;
  private final Timeline timeline;
  private final Duration slack;
  private final Report report;
  private final Map<LeaseId, List<Operation>> renewals = new HashMap<>();
  private final Map<LeaseId, List<Operation>> revocations = new HashMap<>();

  /**
   * @param slack how late a lease may expire in the absence of faults
   */
  LeaseCheck(History history, LeaseEnds ends, Timeline timeline, Duration slack, Report report) {
    this.history = history;
    this.ends = ends;
    this.timeline = timeline;
    this.slack = slack;
    this.report = report;
    ends.grants().forEach((lease, grant) -> list(renewals, lease).add(grant));
    for (Operation operation : history.operations()) {
      if (operation.request() instanceof Request.KeepAlive keepAlive) {
        list(renewals, keepAlive.lease()).add(operation);
      } else if (operation.request() instanceof Request.Revoke revoke
          && !(operation.outcome() instanceof Outcome.Rejected)) {
        list(revocations, revoke.lease()).add(operation);
      }
    }
  }

  private static List<Operation> list(Map<LeaseId, List<Operation>> lists, LeaseId lease) {
    return lists.computeIfAbsent(lease, id -> new ArrayList<>());
  }

  void run(State end) {
    ends.all().forEach(this::checkEnd);
    history.operations().stream()
        .filter(operation -> operation.isRejectedFor(Reason.LEASE_NOT_FOUND))
        .forEach(this::checkNotFound);
    history.operations().stream()
        .filter(operation -> operation.request() instanceof Request.Revoke && operation.isOk())
        .forEach(revocation -> checkRevoked(revocation, end));
    ends.grants().keySet().forEach(lease -> checkGone(lease, end));
  }

  private void checkEnd(LeaseId lease, Change change) {
    if (ends.isAmbiguous(lease)) {
      return;
    }
    long seen = Math.min(change.seen(), timeline.knownAt(change.revision()));
    for (Operation renewal : list(renewals, lease)) {
      report.check(Check.L4);
      if (renewal.isOk() && renewal.call() > seen) {
        report.violation(
            Check.L4, change.revision(), "a lease that had ended was renewed", renewal);
      }
    }
    if (list(revocations, lease).stream().noneMatch(each -> each.call() < seen)) {
      checkNotEarly(lease, seen, change.revision(), change);
      checkNotLate(lease, seen, change.revision());
    }
  }

  /** A lease must live for its TTL from the start of the last grant or renewal. */
  private void checkNotEarly(LeaseId lease, long gone, long revision, Object shown) {
    report.check(Check.L1);
    for (Operation renewal : list(renewals, lease)) {
      if (renewal.isOk() && renewal.returned() <= gone && renewal.call() + ttl(renewal) > gone) {
        report.violation(
            Check.L1,
            revision,
            "ended " + millis(renewal.call() + ttl(renewal) - gone) + " ms early",
            renewal,
            shown);
        return;
      }
    }
  }

  private static long ttl(Operation renewal) {
    return ((Lease) renewal.result()).ttl().toNanos();
  }

  private static long millis(long nanos) {
    return Duration.ofNanos(nanos).toMillis();
  }

  /** The latest allowed expiry; {@link Operation#NEVER} if it is unknown. */
  private long latestEnd(LeaseId lease) {
    long latest = Long.MIN_VALUE;
    for (Operation renewal : list(renewals, lease)) {
      if (renewal.isOk()) {
        latest = Math.max(latest, renewal.returned() + ttl(renewal));
      } else if (!(renewal.isRejectedFor(Reason.LEASE_NOT_FOUND))) {
        return Operation.NEVER;
      }
    }
    return latest;
  }

  private void checkNotLate(LeaseId lease, long seen, long revision) {
    long latest = latestEnd(lease);
    if (latest != Operation.NEVER && isFaultFree(latest, seen)) {
      report.check(Check.L2);
      if (seen > latest + slack.toNanos()) {
        report.violation(
            Check.L2, revision, "lease " + lease + " ended " + millis(seen - latest) + " ms late");
      }
    }
  }

  /** Whether no fault could have delayed an expiry until {@code to}. */
  private boolean isFaultFree(long due, long to) {
    return history.isFaultFree(due - slack.toNanos(), to);
  }

  private void checkNotFound(Operation operation) {
    LeaseId lease = LeaseOf.request(operation.request());
    if (ends.grants().containsKey(lease)
        && list(revocations, lease).stream()
            .noneMatch(each -> each.call() < operation.returned())) {
      checkNotEarly(lease, operation.returned(), 0, operation);
    }
  }

  private void checkRevoked(Operation revocation, State end) {
    LeaseId lease = ((Request.Revoke) revocation.request()).lease();
    Change change = ends.endOf(lease);
    report.check(Check.L4);
    if (change != null && !ends.isAmbiguous(lease) && change.revision() > revocation.revision()) {
      report.violation(
          Check.L4, change.revision(), "its keys were deleted after it was revoked", revocation);
    }
    if (!end.keysOn(lease).isEmpty()) {
      report.violation(
          Check.L4, revocation.revision(), "keys are left: " + end.keysOn(lease), revocation);
    }
  }

  /** At the end, no key is left on a lease that should have expired long ago. */
  private void checkGone(LeaseId lease, State end) {
    long latest = latestEnd(lease);
    long now = history.ends().isEmpty() ? 0 : history.ends().get(0).time();
    if (latest != Operation.NEVER && latest + slack.toNanos() < now && isFaultFree(latest, now)) {
      report.check(Check.L2);
      if (!end.keysOn(lease).isEmpty()) {
        report.violation(
            Check.L2,
            history.ends().get(0).revision(),
            end.keysOn(lease) + " outlive their lease by " + millis(now - latest) + " ms",
            list(renewals, lease).get(0));
      }
    }
  }
}
