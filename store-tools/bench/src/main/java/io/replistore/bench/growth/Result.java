package io.replistore.bench.growth;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;

/** The costs of a row per unit of its result, at {@code size} and at 10 times that. */
record Result(String name, Via via, int size, String excuse, Cost small, Cost large) {
  static final String HEADER =
      """
      | row | interface | size | CPU, µs | growth | allocation, B | growth | requests | growth | mark |
      |---|---|--:|--:|--:|--:|--:|--:|--:|---|\
      """;

  private static final double GROWTH_MAX = 2;

  double growth() {
    return large.over(small).max();
  }

  boolean grows() {
    return growth() > GROWTH_MAX;
  }

  /** An excuse covers a cost in proportion to the size, and no more. */
  boolean isMarked() {
    return growth() > (excuse.isEmpty() ? GROWTH_MAX : 10 * GROWTH_MAX);
  }

  /** A line of the table, with the costs at the larger size. */
  String line() {
    Cost growth = large.over(small);
    return String.format(
        Locale.ROOT,
        "| %s | %s | %,d | %,.2f | %.1fx | %,.0f | %.1fx | %.3f | %.1fx | %s |",
        name,
        via,
        10 * size,
        large.nanos() / 1e3,
        growth.nanos(),
        large.bytes(),
        growth.bytes(),
        large.requests(),
        growth.requests(),
        isMarked() ? "**grows**" : grows() ? "excused" : "");
  }

  /** The counts, the rows that grow most without an excuse, and the excuses that were needed. */
  static String summary(List<Result> all) {
    List<Result> worstFirst =
        all.stream().sorted(Comparator.comparingDouble(Result::growth).reversed()).toList();
    long marked = all.stream().filter(Result::isMarked).count();
    long rows = all.stream().map(Result::name).distinct().count();
    StringJoiner text = new StringJoiner("\n");
    text.add(
        "%d rows in %d measurements, of which %d are marked. The worst without an excuse:\n"
            .formatted(rows, all.size(), marked));
    text.add(HEADER);
    worstFirst.stream()
        .filter(r -> r.isMarked() || r.excuse.isEmpty())
        .limit(Math.max(5, marked))
        .forEach(r -> text.add(r.line()));
    text.add("\n| excused row | worst growth | reason |\n|---|--:|---|");
    Set<String> listed = new HashSet<>();
    for (Result r : worstFirst) {
      if (r.grows() && !r.isMarked() && listed.add(r.name)) {
        text.add(String.format(Locale.ROOT, "| %s | %.1fx | %s |", r.name, r.growth(), r.excuse));
      }
    }
    return text.toString();
  }
}
