package io.replistore.conformance;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** The outcomes of the steps of one or more transcripts. */
final class ReplaySummary {
  private final Map<SkipReason, Integer> skipped = new EnumMap<>(SkipReason.class);
  private final Map<String, Integer> notReached = new TreeMap<>();
  private int compared;
  private int otherFaults;

  /** A step whose response matched the recording. */
  void countCompared() {
    compared++;
  }

  /** A request with several errors, for which the store and etcd reported different ones. */
  void countOtherFault() {
    otherFaults++;
  }

  void countSkipped(SkipReason reason) {
    skipped.merge(reason, 1, Integer::sum);
  }

  /** The rest of a sequence could not be compared, because the store differs on purpose. */
  void countNotReached(String name, int steps) {
    notReached.merge(name, steps, Integer::sum);
  }

  void add(ReplaySummary other) {
    compared += other.compared;
    otherFaults += other.otherFaults;
    other.skipped.forEach((reason, count) -> skipped.merge(reason, count, Integer::sum));
    notReached.putAll(other.notReached);
  }

  int compared() {
    return compared;
  }

  @Override
  public String toString() {
    return "%d steps compared (%d rejected with a different error than etcd's); skipped %s; not reached %s"
        .formatted(compared, otherFaults, skipped, notReached);
  }
}
