package io.replistore.history;

import java.util.List;

/** What may have been compacted, and when. */
final class Compactions {
  private final List<Operation> operations;
  private final Neighbors neighbors;

  Compactions(History history, Neighbors neighbors) {
    this.neighbors = neighbors;
    operations =
        history.operations().stream()
            .filter(each -> each.request() instanceof Request.Compact)
            .filter(each -> !(each.outcome() instanceof Outcome.Rejected))
            .toList();
  }

  private static long revisionOf(Operation operation) {
    return ((Request.Compact) operation.request()).revision().value();
  }

  /** Whether a watch may end as compacted without a compaction. */
  boolean mayBeRepair() {
    return neighbors.repairs();
  }

  /** Whether {@code revision} may be the compact revision before {@code time}. */
  boolean mayBe(long revision, long time) {
    return neighbors.compacts()
        || operations.stream().anyMatch(each -> revisionOf(each) == revision && each.call() < time);
  }

  /** Whether the compact revision may be {@code revision} or more before {@code time}. */
  boolean mayHaveReached(long revision, long time) {
    return neighbors.compacts()
        || operations.stream().anyMatch(each -> revisionOf(each) >= revision && each.call() < time);
  }
}
