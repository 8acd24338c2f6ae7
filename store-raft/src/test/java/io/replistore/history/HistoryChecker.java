package io.replistore.history;

import java.time.Duration;
import java.util.List;

/** Runs all checks on a history. */
public final class HistoryChecker {
  /** The workload whose operations each access one key. */
  public static final String REGISTER = "register";

  private static final long SEARCH_STEPS_MAX = 2_000_000;

  private final Duration leaseSlack;
  private final Neighbors neighbors;

  /**
   * @param leaseSlack how late a lease may expire in the absence of faults
   */
  public HistoryChecker(Duration leaseSlack) {
    this(leaseSlack, Neighbors.NONE);
  }

  /** For a store that has other clients too. */
  public HistoryChecker(Duration leaseSlack, Neighbors neighbors) {
    this.leaseSlack = leaseSlack;
    this.neighbors = neighbors;
  }

  public Report check(History history) {
    Report report = new Report();
    ChangeLog log = ChangeLog.of(history, report);
    LeaseEnds leaseEnds = new LeaseEnds(history, report);
    Ledger ledger = new Ledger(history, log, leaseEnds, neighbors, report);
    ResponseCheck responses = new ResponseCheck(history, ledger, report);
    PreviousEntries previous = new PreviousEntries();
    Owners owners = new Owners(LockCheck.directories(history.locks()));
    LockCheck locks = new LockCheck(history.locks(), owners, report);
    State last =
        Replay.run(
            log,
            List.of(
                ledger,
                responses,
                new MetadataCheck(leaseEnds, report),
                new InvariantCheck(report),
                owners,
                locks,
                previous));
    ledger.checkKnownToBeApplied();
    responses.checkNothingLeft();
    Timeline timeline = new Timeline(history, ledger);
    new RealTimeCheck(history, ledger, report).run(timeline);
    new RejectionCheck(history, timeline, neighbors, report).run(log.newest());
    new LeaseCheck(history, leaseEnds, timeline, leaseSlack, report).run(last);
    new LinearizabilityCheck(history, ledger, timeline, SEARCH_STEPS_MAX, report).run(REGISTER);
    locks.run(timeline);
    new SuccessionCheck(history, log, owners, timeline, leaseSlack, report).run();
    new ElectionCheck(history.locks(), owners, timeline, report).run();
    Compactions compactions = new Compactions(history, neighbors);
    // Neighbors may still write after the end.
    long end = neighbors.equals(Neighbors.NONE) ? log.newest() : history.ends().get(0).revision();
    for (WatchRecord watch : history.watches()) {
      new WatchCheck(watch, log, compactions, previous, report).run(end);
    }
    new ConvergenceCheck(history, neighbors, report).run(last, log.newest());
    checkRun(history, report);
    return report;
  }

  private static void checkRun(History history, Report report) {
    report.check(Check.RUN);
    history.surprises().forEach(each -> report.violation(Check.RUN, 0, each));
    if (history.ends().isEmpty()) {
      report.violation(Check.RUN, 0, "it has no end");
    }
  }
}
