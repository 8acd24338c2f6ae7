package io.replistore.history;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What the checks found, and how much they looked at. */
public final class Report {
  private static final int SHOWN_PER_CHECK = 5;

  private final Map<Check, List<String>> violations = new EnumMap<>(Check.class);
  private final Map<Check, Long> checks = new EnumMap<>(Check.class);

  /** A check looked at something. */
  void check(Check check) {
    checks.merge(check, 1L, Long::sum);
  }

  /** A check does not hold; {@code where} are operations, changes or watches that show it. */
  void violation(Check check, long revision, String what, Object... where) {
    StringBuilder text = new StringBuilder(check + " at revision " + revision + ": " + what);
    for (Object each : where) {
      text.append("\n    ").append(Shown.of(each));
    }
    violations.computeIfAbsent(check, c -> new ArrayList<>()).add(text.toString());
  }

  /** The checks that do not hold. */
  public Set<Check> violated() {
    return new TreeSet<>(violations.keySet());
  }

  /** How often a check looked at something. */
  public long checks(Check check) {
    return checks.getOrDefault(check, 0L);
  }

  /** Throws with all of it if a check does not hold. */
  public void requireNoViolation() {
    if (!violations.isEmpty()) {
      throw new AssertionError(toString());
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    violations.forEach(
        (check, found) -> {
          text.append(check + " (" + check.meaning() + "): " + found.size() + " times\n");
          found.stream().limit(SHOWN_PER_CHECK).forEach(each -> text.append("  " + each + "\n"));
        });
    return text.append("looked at " + checks).toString();
  }
}
