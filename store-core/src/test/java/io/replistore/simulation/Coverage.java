package io.replistore.simulation;

import java.util.Map;
import java.util.TreeMap;

/** Counts how often runs reach each situation of interest, to show that they exercise it. */
final class Coverage {
  private final Map<String, Long> counts = new TreeMap<>();

  void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  long of(String what) {
    return counts.getOrDefault(what, 0L);
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
