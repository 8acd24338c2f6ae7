package io.replistore.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The operations that have a known revision and are subject to real-time order, which excludes
 * serializable reads. They are in log order, with each write before the reads of its revision.
 */
final class Timeline {
  private final List<Operation> order = new ArrayList<>();
  private final List<Long> revisions = new ArrayList<>();
  private final long[] latestCallSoFar;
  private final long[] earliestReturnFromHere;

  Timeline(History history, Ledger ledger) {
    for (Operation operation : history.operations()) {
      if (ledger.revisionOf(operation).isPresent() && !isLocal(operation)) {
        order.add(operation);
      }
    }
    order.sort(
        Comparator.<Operation>comparingLong(each -> ledger.revisionOf(each).getAsLong())
            .thenComparing(each -> !ledger.isChange(each))
            .thenComparingLong(Operation::call));
    order.forEach(each -> revisions.add(ledger.revisionOf(each).getAsLong()));
    latestCallSoFar = new long[order.size()];
    earliestReturnFromHere = new long[order.size()];
    long latest = Long.MIN_VALUE;
    for (int i = 0; i < order.size(); i++) {
      latest = Math.max(latest, order.get(i).call());
      latestCallSoFar[i] = latest;
    }
    long earliest = Operation.NEVER;
    for (int i = order.size() - 1; i >= 0; i--) {
      earliest = Math.min(earliest, order.get(i).returned());
      earliestReturnFromHere[i] = earliest;
    }
  }

  /** Served by one member alone, and so possibly stale. */
  static boolean isLocal(Operation operation) {
    return operation.request() instanceof Request.Stream
        || (operation.request() instanceof Request.Kv kv && kv.isSerializable());
  }

  List<Operation> order() {
    return order;
  }

  long revision(int index) {
    return revisions.get(index);
  }

  /** The earliest return of a call which proves that a revision above {@code revision} existed. */
  long knownAfter(long revision) {
    return earliestReturn(revision + 1);
  }

  /** The earliest return of a call which proves that {@code revision} existed. */
  long knownAt(long revision) {
    return earliestReturn(revision);
  }

  private long earliestReturn(long revision) {
    int index = firstAtLeast(revision);
    return index < order.size() ? earliestReturnFromHere[index] : Operation.NEVER;
  }

  /** The latest call of an operation below {@code revision}: it cannot have existed before that. */
  long latestCallBelow(long revision) {
    int index = firstAtLeast(revision);
    return index == 0 ? Long.MIN_VALUE : latestCallSoFar[index - 1];
  }

  private int firstAtLeast(long revision) {
    int low = 0;
    int high = order.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (revisions.get(middle) < revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
