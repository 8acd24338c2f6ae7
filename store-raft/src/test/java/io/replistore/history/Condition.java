package io.replistore.history;

import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.recipes.runtime.Origin;
import java.util.Collection;

/** Evaluates a transaction's compare. */
final class Condition {
  private Condition() {}

  static boolean holds(Compare compare, State state) {
    if (compare instanceof Origin.Bound guard) {
      return holds(guard.compare(), state);
    }
    Collection<KeyValue> entries = state.range(compare.range()).values();
    if (compare instanceof Compare.OfValue ofValue) {
      return !entries.isEmpty()
          && entries.stream()
              .allMatch(e -> ofValue.operator().holds(e.value().compareTo(ofValue.operand())));
    }
    Compare.OfNumber ofNumber = (Compare.OfNumber) compare;
    if (entries.isEmpty()) {
      return holds(ofNumber, 0);
    }
    return entries.stream().allMatch(entry -> holds(ofNumber, number(ofNumber, entry)));
  }

  private static boolean holds(Compare.OfNumber compare, long number) {
    return compare.operator().holds(Long.compare(number, compare.operand()));
  }

  private static long number(Compare.OfNumber compare, KeyValue entry) {
    return switch (compare.target()) {
      case VERSION -> entry.version();
      case CREATE_REVISION -> entry.createRevision().value();
      case MOD_REVISION -> entry.modRevision().value();
      case LEASE -> entry.lease().value();
    };
  }
}
