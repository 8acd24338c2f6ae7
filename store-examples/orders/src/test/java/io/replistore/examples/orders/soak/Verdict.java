package io.replistore.examples.orders.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The figures of a run, and the rules that it has broken. */
final class Verdict {
  private static final int EXAMPLES_MAX = 5;

  private final List<String> figures = new ArrayList<>();
  private final Map<String, List<String>> failures = new TreeMap<>();

  void report(String figure) {
    figures.add(figure);
  }

  void fail(String rule, String example) {
    failures.computeIfAbsent(rule, any -> new ArrayList<>()).add(example);
  }

  Set<String> brokenRules() {
    return failures.keySet();
  }

  @Override
  public String toString() {
    List<String> lines = new ArrayList<>(figures);
    failures.forEach((rule, examples) -> {
      lines.add("FAILED: " + rule + " (" + examples.size() + "x)");
      examples.stream().limit(EXAMPLES_MAX).forEach(example -> lines.add("  " + example));
    });
    if (failures.isEmpty()) {
      lines.add("PASSED");
    }
    return String.join("\n", lines) + "\n";
  }
}
