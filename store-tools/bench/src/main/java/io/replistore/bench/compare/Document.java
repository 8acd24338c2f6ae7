package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates the tables of the performance page and the results page; their prose is handwritten.
 * Each table lies between a comment with its name and an {@code end} comment.
 */
final class Document {
  private static final List<Table> IN_CHART = List.of(Table.WRITES, Table.READS);

  private Document() {}

  /**
   * Replaces the tables that have results; {@code root} is the project root. The throughput table
   * of the performance page and its chart are written only if all of their results exist.
   */
  static void write(Path root, Results results) throws IOException {
    Path all = root.resolve("store-tools/bench/RESULTS.md");
    Path page = root.resolve("docs/reference/performance.md");
    String text = replace(Files.readString(all), "MACHINE", SystemMetrics.machine() + "\n");
    for (Table table : Table.values()) {
      List<Measurement> measurements = results.load(table);
      if (!measurements.isEmpty()) {
        text = replace(text, table.name(), Report.markdown(table, measurements));
      }
    }
    for (Scenario scenario : Scenario.values()) {
      String table = scenario.name();
      Optional<String> markdown = results.loadMarkdown(table);
      if (markdown.isPresent()) {
        // The rates, the ratios, the costs, and the measured round trip if there is a delay.
        String[] parts = markdown.get().split("(?<=\\n)\\n", 4);
        text = replace(text, table, markdown.get());
        rewrite(page, table, parts[1] + (parts.length > 3 ? "\n" + parts[3] : ""));
      }
    }
    Files.writeString(all, text);

    // Each of the remaining tables is on one of the two pages.
    for (String table : List.of(LowRateTable.NAME, RollingRestartTable.NAME)) {
      Optional<String> markdown = results.loadMarkdown(table);
      if (markdown.isPresent()) {
        // The values, without the table of their ratios.
        String values = markdown.get().split("(?<=\\n)\\n", 2)[0];
        rewrite(page, table, values);
        rewrite(all, table, values);
      }
    }
    for (String table :
        List.of(
            FirstMinuteTable.NAME,
            FootprintTable.NAME,
            OpenLoopTable.NAME,
            RemoteStoreTable.NAME,
            TtlKeysTable.NAME,
            TtlExpiry.NAME)) {
      Optional<String> markdown = results.loadMarkdown(table);
      if (markdown.isPresent()) {
        rewrite(page, table, markdown.get());
        rewrite(all, table, markdown.get());
      }
    }
    List<Measurement> charted = new ArrayList<>();
    for (Table table : IN_CHART) {
      if (!charted.addAll(results.load(table))) {
        return;
      }
    }
    Map<String, Double> timesEtcd = ratios(charted, Target.LEADER, Target.ETCD);
    rewrite(
        page,
        "BESIDE",
        beside(
            "throughput on the leader | x etcd | x ZooKeeper",
            timesEtcd,
            ratios(charted, Target.LEADER, Target.ZOOKEEPER)));
    Files.writeString(root.resolve("docs/reference/performance.svg"), Chart.svg(timesEtcd));
  }

  private static void rewrite(Path page, String name, String content) throws IOException {
    Files.writeString(page, replace(Files.readString(page), name, content));
  }

  private static String beside(String header, Map<String, Double> left, Map<String, Double> right) {
    StringBuilder table = new StringBuilder("| " + header + " |\n|---|--:|--:|\n");
    left.forEach((row, ratio) ->
        table.append("| %s | %s | %s |\n".formatted(row, shown(ratio), shown(right.get(row)))));
    return table.toString();
  }

  private static String shown(@Nullable Double ratio) {
    return ratio == null ? "" : String.format(Locale.ROOT, ratio < 10 ? "%.1f" : "%.0f", ratio);
  }

  private static String replace(String text, String name, String content) {
    return Pattern.compile("(<!-- " + name + " -->\n).*?(<!-- end -->)", Pattern.DOTALL)
        .matcher(text)
        .replaceFirst("$1\n" + Matcher.quoteReplacement(content) + "\n$2");
  }

  /** The throughput of {@code target}, as a multiple of that of {@code other}. */
  private static Map<String, Double> ratios(List<Measurement> all, Target target, Target other) {
    Map<String, Double> ratios = new LinkedHashMap<>();
    Medians.of(all, Figure.RATE)
        .rows()
        .forEach((row, cells) -> {
          Double ours = cells.get(target.title());
          Double theirs = cells.get(other.title());
          if (ours != null && theirs != null) {
            ratios.put(row, ours / theirs);
          }
        });
    return ratios;
  }
}
