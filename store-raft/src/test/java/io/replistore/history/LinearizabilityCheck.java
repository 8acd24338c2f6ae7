package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.history.LinearizationSearch.Timed;
import io.replistore.history.LinearizationSearch.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Each key of the register workload is linearizable, judged by its values alone. */
final class LinearizabilityCheck {
  private final History history;
  private final Ledger ledger;
  private final Timeline timeline;
  private final long stepsMax;
  private final Report report;

  /**
   * @param stepsMax the step limit of the search for one key; exceeding it is a violation, because
   *     the result is then unknown
   */
  LinearizabilityCheck(
      History history, Ledger ledger, Timeline timeline, long stepsMax, Report report) {
    this.history = history;
    this.ledger = ledger;
    this.timeline = timeline;
    this.stepsMax = stepsMax;
    this.report = report;
  }

  void run(String workload) {
    Map<Bytes, List<Timed<Operation>>> byKey = new TreeMap<>();
    for (Operation operation : history.operations()) {
      // An operation without a revision either failed or is not in the log, so it had no effect.
      if (operation.workload().equals(workload) && ledger.revisionOf(operation).isPresent()) {
        byKey
            .computeIfAbsent(RegisterModel.key(operation), key -> new ArrayList<>())
            .add(new Timed<>(operation, operation.call(), returned(operation)));
      }
    }
    byKey.forEach(this::check);
  }

  /** An operation without a response had completed by the time a later revision was observed. */
  private long returned(Operation operation) {
    return Math.min(
        operation.returned(), timeline.knownAfter(ledger.revisionOf(operation).getAsLong()));
  }

  private void check(Bytes key, List<Timed<Operation>> operations) {
    report.check(Check.LINEARIZABLE);
    LinearizationSearch<Operation, Optional<Bytes>> search =
        new LinearizationSearch<>(
            operations, RegisterModel::step, history.origin().valueOf(key), stepsMax);
    Verdict verdict = search.search();
    if (verdict != Verdict.LINEARIZABLE) {
      report.violation(
          Check.LINEARIZABLE,
          search.stuck() == null ? 0 : ledger.revisionOf(search.stuck()).getAsLong(),
          operations.size() + " operations on " + key + ": " + verdict,
          search.stuck());
    }
  }
}
