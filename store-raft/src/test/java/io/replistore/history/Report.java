package io.replistore.history;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The violations that the checks found, and how many items each examined. */
public final class Report {
  private static final int SHOWN_PER_CHECK = 5;

  private final Map<Check, List<String>> violations = new EnumMap<>(Check.class);
  private final Map<Check, Long> checks = new EnumMap<>(Check.class);

  /** Counts an item that a check has examined. */
  void check(Check check) {
    checks.merge(check, 1L, Long::sum);
  }

  /** Records a violation; {@code where} are the operations, changes or watches that show it. */
  void violation(Check check, long revision, String what, Object... where) {
    StringBuilder text = new StringBuilder(check + " at revision " + revision + ": " + what);
    for (Object each : where) {
      text.append("\n    ").append(Shown.of(each));
    }
    violations.computeIfAbsent(check, c -> new ArrayList<>()).add(text.toString());
  }

  /** Drops the violations of a check whose assumptions do not hold in this run. */
  public void excuse(Check check) {
    violations.remove(check);
  }

  public Set<Check> violated() {
    return new TreeSet<>(violations.keySet());
  }

  /** How many items a check has examined. */
  public long checks(Check check) {
    return checks.getOrDefault(check, 0L);
  }

  /** Throws with the whole report if there is a violation. */
  public void requireNoViolation() {
    if (!violations.isEmpty()) {
      throw new AssertionError(toString());
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    violations.forEach((check, found) -> {
      text.append(check + " (" + check.meaning() + "): " + found.size() + " times\n");
      found.stream().limit(SHOWN_PER_CHECK).forEach(each -> text.append("  " + each + "\n"));
    });
    return text.append("looked at " + checks).toString();
  }
}
