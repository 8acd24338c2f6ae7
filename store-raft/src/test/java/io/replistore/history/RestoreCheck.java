package io.replistore.history;

import io.replistore.history.LockHistory.Holding;
import io.replistore.history.WatchRecord.Delivery;

/** The history of a restored store is consistent with that of the original: R1, R2. */
public final class RestoreCheck {
  private RestoreCheck() {}

  /**
   * Compares two histories of a cluster.
   *
   * @param before until the cluster was lost, possibly long after the backup
   * @param after of the restored store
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

  /** The newest revision that any client has seen. */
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
