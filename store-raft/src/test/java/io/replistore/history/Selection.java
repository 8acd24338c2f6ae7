package io.replistore.history;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Filters and sorts the entries of a range as a read requests it. */
final class Selection {
  private Selection() {}

  static List<KeyValue> of(RangeOptions options, List<KeyValue> entries) {
    if (options.filter().equals(RevisionFilter.NONE) && options.sort().equals(Sort.BY_KEY)) {
      return entries;
    }
    return entries.stream()
        .filter(entry -> passes(options.filter(), entry))
        .sorted(order(options.sort()))
        .toList();
  }

  private static boolean passes(RevisionFilter filter, KeyValue entry) {
    return between(filter.minMod(), entry.modRevision(), filter.maxMod())
        && between(filter.minCreate(), entry.createRevision(), filter.maxCreate());
  }

  private static boolean between(
      Optional<Revision> lowest, Revision revision, Optional<Revision> highest) {
    return lowest.map(bound -> !revision.isBefore(bound)).orElse(true)
        && highest.map(bound -> !revision.isAfter(bound)).orElse(true);
  }

  /** Ties stay in key order. */
  private static Comparator<KeyValue> order(Sort sort) {
    Comparator<KeyValue> order =
        switch (sort.target()) {
          case KEY -> Comparator.comparing(KeyValue::key);
          case VERSION -> Comparator.comparing(KeyValue::version);
          case CREATE_REVISION -> Comparator.comparing(KeyValue::createRevision);
          case MOD_REVISION -> Comparator.comparing(KeyValue::modRevision);
          case VALUE -> Comparator.comparing(KeyValue::value);
        };
    return (sort.descending() ? order.reversed() : order).thenComparing(KeyValue::key);
  }
}
