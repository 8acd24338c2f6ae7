package io.replistore.history;

import io.replistore.history.Outcome.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Historical reads and compactions are rejected exactly when they must be: K10, K11. */
final class RejectionCheck {
  private final History history;
  private final Neighbors neighbors;
  private final Report report;
  private final List<Operation> compactions;
  private final List<Operation> acknowledged;
  private final long[] newestAcknowledged;

  RejectionCheck(History history, Timeline timeline, Neighbors neighbors, Report report) {
    this.neighbors = neighbors;
    this.history = history;
    this.report = report;
    this.compactions =
        history.operations().stream()
            .filter(each -> each.request() instanceof Request.Compact)
            .filter(each -> !(each.outcome() instanceof Outcome.Rejected))
            .toList();
    this.acknowledged = new ArrayList<>(timeline.order().stream().filter(Operation::isOk).toList());
    acknowledged.sort(Comparator.comparingLong(Operation::returned));
    newestAcknowledged = new long[acknowledged.size()];
    long newest = 1;
    for (int i = 0; i < acknowledged.size(); i++) {
      newest = Math.max(newest, acknowledged.get(i).revision());
      newestAcknowledged[i] = newest;
    }
  }

  void run(long newest) {
    for (Operation operation : history.operations()) {
      if (operation.request() instanceof Request.Compact compact) {
        checkCompaction(operation, compact.revision().value(), newest);
      } else if (operation.request() instanceof Request.Kv kv && kv.past().isPresent()) {
        checkRead(operation, kv.past().get().value(), kv.isSerializable());
      } else if (operation.request() instanceof Request.Stream stream) {
        long revision = stream.range().options().read().atRevision().orElseThrow().value();
        checkRead(operation, revision, true);
      }
    }
  }

  private static long revisionOf(Operation compaction) {
    return ((Request.Compact) compaction.request()).revision().value();
  }

  private boolean isCompacted(Predicate<Operation> which) {
    return compactions.stream().anyMatch(which);
  }

  private boolean mayBeCompacted(Predicate<Operation> which) {
    return neighbors.compacts() || isCompacted(which);
  }

  private void checkRead(Operation operation, long revision, boolean local) {
    report.check(Check.K10);
    if (operation.isRejectedFor(Reason.FUTURE)) {
      if (!local && revision <= newestAcknowledgedBefore(operation.call())) {
        report.violation(
            Check.K10, revision, "exists, but was rejected as a future revision", operation);
      }
    } else if (operation.isRejectedFor(Reason.COMPACTED)) {
      if (!mayBeCompacted(
          each -> revisionOf(each) > revision && each.call() < operation.returned())) {
        report.violation(Check.K10, revision, "no client compacted it", operation);
      }
    } else if (operation.isOk()
        && !local
        && isCompacted(each ->
            each.isOk() && revisionOf(each) > revision && each.returned() < operation.call())) {
      report.violation(Check.K10, revision, "was compacted, but could be read", operation);
    }
  }

  private void checkCompaction(Operation operation, long revision, long newest) {
    report.check(Check.K11);
    if (operation.isOk()) {
      if (revision > newest) {
        report.violation(Check.K11, revision, "does not exist, but was compacted", operation);
      }
      if (isCompacted(
          each ->
              each.id() != operation.id()
                  && each.isOk()
                  && revisionOf(each) >= revision
                  && each.returned() < operation.call())) {
        report.violation(Check.K11, revision, "was compacted again", operation);
      }
    } else if (operation.isRejectedFor(Reason.FUTURE)
        && revision <= newestAcknowledgedBefore(operation.call())) {
      report.violation(
          Check.K11, revision, "exists, but was rejected as a future revision", operation);
    } else if (operation.isRejectedFor(Reason.COMPACTED)
        && !mayBeCompacted(each ->
            each.id() != operation.id()
                && revisionOf(each) >= revision
                && each.call() < operation.returned())) {
      report.violation(Check.K11, revision, "no client compacted it", operation);
    }
  }

  private long newestAcknowledgedBefore(long time) {
    int low = 0;
    int high = acknowledged.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (acknowledged.get(middle).returned() < time) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == 0 ? 1 : newestAcknowledged[low - 1];
  }
}
