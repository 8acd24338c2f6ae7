package io.replistore.history;

import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.watch.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Responses and events follow from the state at their revision: K4, K6, K10, T. */
final class ResponseCheck implements RevisionVisitor {
  private final Ledger ledger;
  private final Report report;
  private final Map<Long, List<Operation>> withoutEffect = new HashMap<>();

  ResponseCheck(History history, Ledger ledger, Report report) {
    this.ledger = ledger;
    this.report = report;
    for (Operation operation : history.operations()) {
      if (operation.isOk()
          && operation.result() instanceof OpResult
          && !ledger.isChange(operation)) {
        withoutEffect
            .computeIfAbsent(revisionRead(operation), r -> new ArrayList<>())
            .add(operation);
      }
    }
  }

  private static long revisionRead(Operation operation) {
    if (operation.request() instanceof Request.Stream stream) {
      return stream.range().options().read().atRevision().orElseThrow().value();
    }
    return ((Request.Kv) operation.request())
        .past()
        .map(revision -> revision.value())
        .orElse(operation.revision());
  }

  @Override
  public void beforeChange(Change change, State before) {
    Operation owner = ledger.ownerOf(change.revision());
    if (owner != null && owner.request() instanceof Request.Kv kv) {
      Execution execution = new Execution(before, change.revision());
      OpResult expected = execution.run(kv.op());
      checkEffects(owner, change.revision(), change.events(), execution.events());
      checkResponse(owner, change.revision(), expected);
    }
  }

  @Override
  public void afterRevision(long revision, State after) {
    List<Operation> operations = withoutEffect.remove(revision);
    if (operations == null) {
      return;
    }
    for (Operation operation : operations) {
      Execution execution = new Execution(after, revision);
      if (operation.request() instanceof Request.Stream stream) {
        checkStream(operation, (RangeResult) execution.run(stream.range()));
      } else {
        OpResult expected = execution.run(((Request.Kv) operation.request()).op());
        checkEffects(operation, revision, List.of(), execution.events());
        checkResponse(operation, revision, expected);
        checkPast(operation, revision);
      }
    }
  }

  private void checkEffects(
      Operation operation, long revision, List<Event> events, List<Event> expected) {
    Check check = ((Request.Kv) operation.request()).isTxn() ? Check.T2 : Check.K7;
    report.check(check);
    if (!events.equals(expected)) {
      report.violation(
          check,
          revision,
          "happened " + Shown.of(events) + ", expected " + Shown.of(expected),
          operation);
    }
  }

  private void checkResponse(Operation operation, long revision, OpResult expected) {
    if (!operation.isOk()) {
      return;
    }
    Request.Kv request = (Request.Kv) operation.request();
    check(request);
    Difference.between(request, (OpResult) operation.result(), expected)
        .ifPresent(difference ->
            report.violation(difference.check(), revision, difference.text(), operation));
  }

  private void check(Request.Kv request) {
    if (request.isTxn()) {
      List.of(Check.T1, Check.T3, Check.T4).forEach(report::check);
    } else {
      report.check(Difference.checkOf(request));
    }
  }

  private void checkStream(Operation operation, RangeResult expected) {
    report.check(Check.K10);
    if (!((RangeResult) operation.result()).keyValues().equals(expected.keyValues())) {
      report.violation(
          Check.K10,
          expected.revision().value(),
          "expected " + Shown.of(expected.keyValues()),
          operation);
    }
  }

  private void checkPast(Operation operation, long revision) {
    if (revision > operation.revision()) {
      report.violation(Check.K10, revision, "was read before it existed", operation);
    }
  }

  /** After the whole log is replayed, no response may remain with a later revision. */
  void checkNothingLeft() {
    withoutEffect.forEach((revision, operations) ->
        operations.forEach(operation ->
            report.violation(
                Difference.checkOf(operation.request()),
                revision,
                "is above the end of the log",
                operation)));
  }
}
