package io.replistore.simulator.device;

import java.io.Serializable;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts what runs have exercised. */
public final class Tally implements Serializable {
  public static final String FAILOVERS = "failovers";
  public static final String LATE_RETURNS = "late returns";
  public static final String UNKNOWN_OUTCOMES = "unknown outcomes";
  static final String LOST_SESSIONS = "lost sessions";
  static final String ACQUISITIONS = "acquisitions";
  static final String CLAIMS = "queue claims";

  private static final long serialVersionUID = 1L;

  private final TreeMap<String, Long> faults = new TreeMap<>();
  private final TreeMap<String, Long> events = new TreeMap<>();

  public void add(String event) {
    events.merge(event, 1L, Long::sum);
  }

  void addFault(String kind) {
    faults.merge(kind, 1L, Long::sum);
  }

  public void addAll(Tally other) {
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    other.events.forEach((event, count) -> events.merge(event, count, Long::sum));
  }

  /** One line. It includes zeros, because they show what a test has not tested. */
  @Override
  public String toString() {
    long total = faults.values().stream().mapToLong(Long::longValue).sum();
    return total
        + " random faults"
        + (total == 0 ? "" : " (" + list(faults.keySet().stream(), faults) + ")")
        + ", "
        + list(
            Stream.of(
                FAILOVERS, LOST_SESSIONS, UNKNOWN_OUTCOMES, LATE_RETURNS, ACQUISITIONS, CLAIMS),
            events);
  }

  private static String list(Stream<String> names, Map<String, Long> counts) {
    return names
        .map(name -> counts.getOrDefault(name, 0L) + " " + name)
        .collect(Collectors.joining(", "));
  }
}
