package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Usage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sums by group, in bounded memory. The largest are exact if the groups arrive one by one. */
final class LargestGroups {
  private static final int REPORTED = 100;
  private static final int HELD_MAX = 1_024;

  private final Map<Bytes, Amount> groups = new LinkedHashMap<>();

  void add(Bytes group, Amount amount) {
    if (groups.size() == HELD_MAX && !groups.containsKey(group)) {
      dropSmall();
    }
    groups.merge(group, amount, Amount::plus);
  }

  private void dropSmall() {
    List<Map.Entry<Bytes, Amount>> kept = largest();
    groups.clear();
    kept.forEach(entry -> groups.put(entry.getKey(), entry.getValue()));
  }

  /** The largest groups, none of which exceeds {@code total}. */
  List<Usage.Part> parts(Amount total) {
    groups.replaceAll((group, amount) -> amount.atMost(total));
    return largest().stream().map(entry -> entry.getValue().toPart(entry.getKey())).toList();
  }

  private List<Map.Entry<Bytes, Amount>> largest() {
    return groups.entrySet().stream()
        .filter(entry -> entry.getValue().bytes() > 0)
        .sorted(
            Comparator.<Map.Entry<Bytes, Amount>>comparingDouble(entry -> -entry.getValue().bytes())
                .thenComparing(Map.Entry::getKey))
        .limit(REPORTED)
        .map(Map.Entry::copyOf)
        .toList();
  }
}
