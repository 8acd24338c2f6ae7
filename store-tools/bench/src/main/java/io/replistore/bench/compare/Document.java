package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
   * Replaces the tables that have results; {@code root} is the project root. The performance page
   * and its chart are written only if all of their results exist.
   */
  static void write(Path root, Results results) throws IOException {
    Path all = root.resolve("store-tools/bench/RESULTS.md");
    String text = replace(Files.readString(all), "MACHINE", SystemMetrics.machine() + "\n");
    for (Table table : Table.values()) {
      List<Measurement> measurements = results.load(table);
      if (!measurements.isEmpty()) {
        text = replace(text, table.name(), Report.markdown(table, measurements));
      }
    }
    Files.writeString(all, text);

    for (Table table : IN_CHART) {
      if (results.load(table).isEmpty()) {
        return;
      }
    }
    Map<String, Double> timesEtcd = ratios(results, Target.ETCD);
    Path page = root.resolve("docs/reference/performance.md");
    String beside = beside(timesEtcd, ratios(results, Target.ZOOKEEPER));
    Files.writeString(page, replace(Files.readString(page), "BESIDE", beside));
    Files.writeString(root.resolve("docs/reference/performance.svg"), Chart.svg(timesEtcd));
  }

  private static String beside(Map<String, Double> timesEtcd, Map<String, Double> timesZooKeeper) {
    StringBuilder table =
        new StringBuilder("| throughput on the leader | x etcd | x ZooKeeper |\n|---|--:|--:|\n");
    timesEtcd.forEach(
        (row, ratio) ->
            table.append(
                "| %s | %s | %s |\n".formatted(row, shown(ratio), shown(timesZooKeeper.get(row)))));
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

  /** The throughput on the leader, as a multiple of that of {@code other}. */
  private static Map<String, Double> ratios(Results results, Target other) throws IOException {
    List<Measurement> all = new ArrayList<>();
    for (Table table : IN_CHART) {
      all.addAll(results.load(table));
    }
    Map<String, Double> ratios = new LinkedHashMap<>();
    Medians.of(all, Figure.RATE)
        .rows()
        .forEach(
            (row, cells) -> {
              Double ours = cells.get(Target.LEADER.title());
              Double theirs = cells.get(other.title());
              if (ours != null && theirs != null) {
                ratios.put(row, ours / theirs);
              }
            });
    return ratios;
  }
}
