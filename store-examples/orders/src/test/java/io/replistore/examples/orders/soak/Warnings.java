package io.replistore.examples.orders.soak;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lists the kinds of warnings and errors, because one can show a bug in a run that passes. */
final class Warnings {
  private Warnings() {}

  static void report(List<LogLine> log, Predicate<Instant> isInFault, Verdict verdict) {
    Map<String, List<LogLine>> kinds = new TreeMap<>();
    for (LogLine line : log) {
      if (line.level().equals("WARN") || line.level().equals("ERROR")) {
        kinds.computeIfAbsent(line.kind(), any -> new ArrayList<>()).add(line);
      }
    }
    verdict.report("kinds of warnings and errors: " + kinds.size());
    kinds.forEach((kind, lines) -> {
      List<LogLine> outside = lines.stream().filter(line -> !isInFault.test(line.time())).toList();
      LogLine example = (outside.isEmpty() ? lines : outside).get(0);
      verdict.report(
          "  %dx, %d outside faults: %s (see %s at %s)"
              .formatted(lines.size(), outside.size(), kind, example.instance(), example.time()));
    });
  }
}
