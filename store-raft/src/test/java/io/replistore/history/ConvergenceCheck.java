package io.replistore.history;

import io.replistore.history.History.End;
import io.replistore.history.History.MemberEnd;
import java.util.Map;

/** At the end, all members have the same state, and it follows from the log: K7. */
final class ConvergenceCheck {
  private final History history;
  private final Neighbors neighbors;
  private final Report report;

  ConvergenceCheck(History history, Neighbors neighbors, Report report) {
    this.neighbors = neighbors;
    this.history = history;
    this.report = report;
  }

  void run(State last, long newest) {
    for (End end : history.ends()) {
      for (String member : end.expected()) {
        report.check(Check.K7);
        MemberEnd held = end.members().get(member);
        if (held == null) {
          report.violation(Check.K7, end.revision(), member + " never reached it, " + end.phase());
        }
      }
      if (end.revision() > newest) {
        report.violation(
            Check.K7, end.revision(), "the log ends at " + newest + ", " + end.phase());
      }
      checkHashes(end);
    }
    if (!history.ends().isEmpty()) {
      End end = history.ends().get(history.ends().size() - 1);
      end.members().forEach((member, held) -> checkState(end, member, held, last));
    }
  }

  private void checkState(End end, String member, MemberEnd held, State last) {
    if (!neighbors.without(held.entries()).equals(neighbors.without(last.all()))) {
      report.violation(
          Check.K7,
          end.revision(),
          member + " holds " + Shown.of(held.entries()) + ", expected " + Shown.of(last.all()));
    }
  }

  private void checkHashes(End end) {
    for (Map.Entry<String, MemberEnd> one : end.members().entrySet()) {
      for (Map.Entry<String, MemberEnd> other : end.members().entrySet()) {
        if (one.getValue().hash().isComparableWith(other.getValue().hash())
            && one.getValue().hash().hash() != other.getValue().hash().hash()
            && one.getKey().compareTo(other.getKey()) < 0) {
          report.violation(
              Check.K7,
              end.revision(),
              "the hashes of " + one.getKey() + " and " + other.getKey() + " differ",
              end.phase());
        }
      }
    }
  }
}
