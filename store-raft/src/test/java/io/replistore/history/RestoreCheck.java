package io.replistore.history;

import io.replistore.history.LockHistory.Holding;
import io.replistore.history.WatchRecord.Delivery;

/** What a store does after it was restored agrees with what it did before: R1, R2. */
public final class RestoreCheck {
  private RestoreCheck() {}

  /**
   * Compares two histories of a cluster.
   *
   * @param before until it was lost, perhaps long after the backup was made
   * @param after from the restored store on
   */
  public static void check(History before, History after, Report report) {
    long newest = newest(before);
    for (Operation operation : after.operations()) {
      if (operation.isOk()) {
        report.check(Check.R1);
        if (operation.revision() <= newest) {
          report.violation(Check.R1, operation.revision(), "follows " + newest, operation);
        }
      }
    }
    long token = before.locks().holdings().stream().mapToLong(Holding::token).max().orElse(0);
    for (Holding holding : after.locks().holdings()) {
      report.check(Check.R2);
      if (holding.token() <= token) {
        report.violation(Check.R2, holding.token(), "follows token " + token, holding);
      }
    }
  }

  /** The newest revision that anybody was told of. */
  private static long newest(History history) {
    long responded =
        history.operations().stream()
            .filter(Operation::isOk)
            .mapToLong(Operation::revision)
            .max()
            .orElse(0);
    return history.watches().stream()
        .flatMap(watch -> watch.deliveries().stream())
        .map(Delivery::signal)
        .flatMap(signal -> signal.events().stream())
        .mapToLong(event -> event.revision().value())
        .reduce(responded, Math::max);
  }
}
