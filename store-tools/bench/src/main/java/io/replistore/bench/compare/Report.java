package io.replistore.bench.compare;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes what was measured for one table in Markdown. */
final class Report {
  private Report() {}

  static String markdown(Table table, List<Measurement> measurements) {
    return table.metrics().stream()
        .map(metric -> table(metric, Medians.of(measurements, metric)))
        .collect(Collectors.joining("\n"));
  }

  private static String table(Figure metric, Medians medians) {
    StringBuilder text = new StringBuilder();
    text.append("| ")
        .append(metric.title())
        .append(" | ")
        .append(String.join(" | ", medians.columns()))
        .append(" |\n");
    text.append("|---|").append("--:|".repeat(medians.columns().size())).append('\n');
    medians
        .rows()
        .forEach((name, cells) -> {
          text.append("| ").append(name);
          for (String column : medians.columns()) {
            text.append(" | ").append(cell(cells, column, metric.format()));
          }
          text.append(" |\n");
        });
    return text.toString();
  }

  private static String cell(Map<String, Double> cells, String column, String format) {
    Double metric = cells.get(column);
    return metric == null ? "" : String.format(Locale.ROOT, format, metric);
  }
}
