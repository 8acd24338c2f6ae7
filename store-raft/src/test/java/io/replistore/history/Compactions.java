package io.replistore.history;

import java.util.List;

/** What may have been compacted, and when. */
final class Compactions {
  private final List<Operation> operations;
  private final boolean isUnrecorded;

  Compactions(History history, Neighbors neighbors) {
    isUnrecorded = neighbors.compacts();
    operations =
        history.operations().stream()
            .filter(each -> each.request() instanceof Request.Compact)
            .filter(each -> !(each.outcome() instanceof Outcome.Rejected))
            .toList();
  }

  private static long revisionOf(Operation operation) {
    return ((Request.Compact) operation.request()).revision().value();
  }

  /** Whether {@code revision} may be the compact revision before {@code time}. */
  boolean mayBe(long revision, long time) {
    return isUnrecorded
        || operations.stream().anyMatch(each -> revisionOf(each) == revision && each.call() < time);
  }

  /** Whether the compact revision may be {@code revision} or more before {@code time}. */
  boolean mayHaveReached(long revision, long time) {
    return isUnrecorded
        || operations.stream().anyMatch(each -> revisionOf(each) >= revision && each.call() < time);
  }
}
