package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Lets systems take turns in an order that rotates, and tabulates what they measure. */
final class Turns {
  /** One turn of one system, which returns a value for each row that it supports. */
  interface Turn<T> {
    Map<String, Double> measure(T system) throws Exception;
  }

  private final List<Kind> kinds;
  private final Map<String, Map<Kind, List<Double>>> rows = new LinkedHashMap<>();

  Turns(List<Kind> kinds) {
    this.kinds = kinds;
  }

  /** {@code prefix} precedes the titles of the rows. */
  <T> void take(long count, String prefix, Map<Kind, T> systems, Turn<T> turn) throws Exception {
    List<Kind> order = new ArrayList<>(systems.keySet());
    for (int i = 0; i < count; i++) {
      for (Kind kind : order) {
        Comparison.awaitQuiet();
        System.out.printf("turn %d: %s%n", i, kind);
        turn.measure(Objects.requireNonNull(systems.get(kind)))
            .forEach((row, value) -> add(prefix + row, kind, value));
      }
      Collections.rotate(order, 1);
    }
  }

  private void add(String row, Kind kind, double value) {
    System.out.printf(Locale.ROOT, "  %s: %.2f%n", row, value);
    values(row, kind).add(value);
  }

  private List<Double> values(String row, Kind kind) {
    return rows.computeIfAbsent(row, first -> new EnumMap<>(Kind.class))
        .computeIfAbsent(kind, first -> new ArrayList<>());
  }

  /** The values in {@code format}, and the per-turn ratios of the first system to the others. */
  String markdown(String format) {
    String values =
        table(
            "median (min to max)",
            kinds,
            format,
            (row, kind) -> values(row, kind).stream().mapToDouble(Double::doubleValue));
    List<Kind> others = kinds.subList(1, kinds.size());
    return others.isEmpty()
        ? values
        : values
            + "\n"
            + table(kinds.getFirst().title + " as a multiple of", others, "%.2f", this::ratios);
  }

  private DoubleStream ratios(String row, Kind kind) {
    List<Double> ours = values(row, kinds.getFirst());
    List<Double> theirs = values(row, kind);
    return ours.isEmpty() || theirs.contains(0.0)
        ? DoubleStream.empty()
        : IntStream.range(0, theirs.size()).mapToDouble(turn -> ours.get(turn) / theirs.get(turn));
  }

  private String table(
      String title,
      List<Kind> columns,
      String format,
      BiFunction<String, Kind, DoubleStream> cell) {
    StringBuilder text = new StringBuilder("| " + title);
    columns.forEach(kind -> text.append(" | ").append(kind.title));
    text.append(" |\n|---|").append("--:|".repeat(columns.size())).append('\n');
    for (String row : rows.keySet()) {
      text.append("| ").append(row);
      for (Kind kind : columns) {
        double[] values = cell.apply(row, kind).toArray();
        text.append(" | ").append(values.length == 0 ? "" : Medians.spread(format, values));
      }
      text.append(" |\n");
    }
    return text.toString();
  }
}
