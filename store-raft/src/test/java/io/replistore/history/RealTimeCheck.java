package io.replistore.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The log order agrees with real time, and no member's revision decreases: K3, K12. */
final class RealTimeCheck {
  private final History history;
  private final Ledger ledger;
  private final Report report;

  RealTimeCheck(History history, Ledger ledger, Report report) {
    this.history = history;
    this.ledger = ledger;
    this.report = report;
  }

  void run(Timeline timeline) {
    checkOrder(timeline);
    Map<Operation.Incarnation, List<Operation>> byMember = new HashMap<>();
    for (Operation operation : history.operations()) {
      if (operation.isOk() && !(operation.request() instanceof Request.Stream)) {
        byMember.computeIfAbsent(operation.incarnation(), m -> new ArrayList<>()).add(operation);
        checkNoFutureRevision(operation);
      }
    }
    byMember.values().forEach(this::checkMonotonic);
  }

  private void checkOrder(Timeline timeline) {
    Operation latest = null;
    for (int i = 0; i < timeline.order().size(); i++) {
      Operation operation = timeline.order().get(i);
      report.check(Check.K3);
      if (latest != null && operation.returned() < latest.call()) {
        report.violation(
            Check.K3,
            timeline.revision(i),
            "returned before the other was called, which has a lower revision",
            operation,
            latest);
      }
      if (latest == null || operation.call() > latest.call()) {
        latest = operation;
      }
    }
  }

  private void checkNoFutureRevision(Operation operation) {
    Operation writer = ledger.ownerOf(operation.revision());
    if (writer != null && writer.call() > operation.returned()) {
      report.violation(
          Check.K12, operation.revision(), "was returned before it was written", operation, writer);
    }
  }

  /** No response of a member may have a lower revision than one of its earlier responses. */
  private void checkMonotonic(List<Operation> operations) {
    List<Operation> byReturn = new ArrayList<>(operations);
    byReturn.sort(Comparator.comparingLong(Operation::returned));
    List<Operation> byCall = new ArrayList<>(operations);
    byCall.sort(Comparator.comparingLong(Operation::call));
    Operation newest = null;
    int returned = 0;
    for (Operation operation : byCall) {
      while (byReturn.get(returned).returned() < operation.call()) {
        Operation done = byReturn.get(returned++);
        newest = newest == null || done.revision() > newest.revision() ? done : newest;
      }
      report.check(Check.K12);
      if (newest != null && operation.revision() < newest.revision()) {
        report.violation(
            Timeline.isLocal(operation) ? Check.K12 : Check.K3,
            operation.revision(),
            "the member had returned revision " + newest.revision() + " before",
            newest,
            operation);
      }
    }
  }
}
