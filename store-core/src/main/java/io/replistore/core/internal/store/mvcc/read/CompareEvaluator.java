package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates the conditions of a transaction on one state of the store. */
public final class CompareEvaluator {
  private CompareEvaluator() {}

  /** Whether all of {@code compares} hold; true if there are none. */
  public static boolean allHold(KeyReader reader, List<Compare> compares) {
    for (Compare compare : compares) {
      if (!holds(reader, compare)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether {@code compare} holds for every key in its range; if there is no key, the compare is
   * evaluated as for a key that does not exist.
   */
  private static boolean holds(KeyReader reader, Compare compare) {
    KeyRange range = compare.range();
    if (range.isEmpty()) {
      return holds(reader, compare, Bytes.empty(), null);
    }
    if (range.isSingle()) {
      return holds(reader, compare, range.start(), reader.latest(range.start()));
    }
    try (EntryCursor cursor = reader.latest(range)) {
      if (!cursor.isValid()) {
        return holds(reader, compare, range.start(), null);
      }
      if (holdsForAnyKey(compare)) {
        return true;
      }
      for (; cursor.isValid(); cursor.next()) {
        if (!holds(reader, compare, cursor.key(), cursor.entry())) {
          return false;
        }
      }
      return true;
    }
  }

  private static boolean holds(
      KeyReader reader, Compare compare, Bytes key, @Nullable IndexEntry entry) {
    return switch (compare) {
      case Compare.OfNumber(_, var target, var operator, long operand) ->
          operator.holds(Long.compare(entry == null ? 0 : number(entry, target), operand));
      case Compare.OfValue(_, var operator, var operand) ->
          entry != null && operator.holds(reader.value(key, entry).compareTo(operand));
      case Compare.Guard _ -> throw new IllegalStateException("the guard was not resolved");
    };
  }

  /** A test of existence: the version and the revisions of a key are positive. */
  private static boolean holdsForAnyKey(Compare compare) {
    return compare instanceof Compare.OfNumber(_, var target, var operator, long operand)
        && target != Compare.Target.LEASE
        && operand <= 0
        && (operator == Compare.Operator.GREATER || operator == Compare.Operator.NOT_EQUAL);
  }

  private static long number(IndexEntry entry, Compare.Target target) {
    return switch (target) {
      case VERSION -> entry.version();
      case CREATE_REVISION -> entry.create();
      case MOD_REVISION -> entry.mod();
      case LEASE -> entry.lease();
    };
  }
}
