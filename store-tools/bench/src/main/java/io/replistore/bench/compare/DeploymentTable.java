package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import io.replistore.bench.compare.Deployment.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Compares {@link Deployment}s, with callers on one follower and on all instances at once. All
 * systems stay up, and take turns at each row in an order that rotates.
 *
 * @param rows what is measured
 * @param roundTrip the added network latency
 * @param settleTurns how many turns warm up the JVMs
 * @param turns how many are measured
 * @param millis the length of each run
 */
record DeploymentTable(
    List<Row> rows, Duration roundTrip, long settleTurns, long turns, long millis) {
  static final String NAME = "DEPLOYMENT";
  static final String DELAYED = "DELAYED_DEPLOYMENT";
  static final String TTL = "TTL_PUTS";
  static final String WORKERS = "QUEUE_WORKERS";

  /** {@code callers} counts those of one instance. */
  record Row(Workload workload, int callers, boolean isEverywhere) {
    String title() {
      return workload.title() + ", " + (isEverywhere ? "3 x " : "") + callers;
    }
  }

  static final List<Row> TTL_ROWS =
      List.of(
          new Row(Workload.CREATE, 64, false),
          new Row(Workload.CREATE_TTL, 64, false),
          new Row(Workload.PUT, 64, false),
          new Row(Workload.PUT_TTL, 64, false));

  static final List<Row> WORKER_ROWS =
      List.of(
          new Row(Workload.QUEUE, 1, false),
          new Row(Workload.WORKER, 1, false),
          new Row(Workload.WORKERS, 16, false));

  static final List<Row> ROWS =
      List.of(
          new Row(Workload.PUT, 1, false),
          new Row(Workload.PUT, 64, false),
          new Row(Workload.GET, 1, false),
          new Row(Workload.LOCK, 1, false),
          new Row(Workload.SHARED_LOCK, 8, false),
          new Row(Workload.COUNTER, 8, false),
          new Row(Workload.QUEUE, 1, false),
          new Row(Workload.PUT, 1, true),
          new Row(Workload.PUT, 21, true),
          new Row(Workload.SHARED_LOCK, 3, true));

  static List<Row> rowsOf(String table) {
    return switch (table) {
      case TTL -> TTL_ROWS;
      case WORKERS -> WORKER_ROWS;
      default -> ROWS;
    };
  }

  /**
   * Returns the tables in Markdown. The ratios compare the first of {@code kinds} with the others.
   */
  String measure(List<Kind> kinds) throws Exception {
    Map<Kind, Deployment> running = new EnumMap<>(Kind.class);
    Samples samples = new Samples(kinds);
    try {
      for (Kind kind : kinds) {
        running.put(kind, new Deployment(kind, roundTrip));
      }
      List<Kind> order = new ArrayList<>(kinds);
      for (long turn = -settleTurns; turn < turns; turn++) {
        Collections.rotate(order, 1);
        for (Row row : rows) {
          for (Kind kind : order) {
            Optional<Sample> sample = run(Objects.requireNonNull(running.get(kind)), row);
            System.out.printf("turn %d: %s, %s: %s%n", turn, kind, row.title(), sample);
            if (turn >= 0) {
              sample.ifPresent(samples.of(row, kind)::add);
            }
          }
        }
      }
    } finally {
      for (Deployment deployment : running.values()) {
        deployment.close();
      }
    }
    return samples.markdown();
  }

  private Optional<Sample> run(Deployment deployment, Row row) throws Exception {
    return deployment.measure(
        row.isEverywhere ? deployment.all() : deployment.follower(),
        new Run(row.workload, row.callers, Instance.SHAPE),
        millis);
  }

  /** The samples of each row and system, in the order of the turns. */
  private final class Samples {
    private final List<Kind> kinds;
    private final Map<Row, Map<Kind, List<Sample>>> all = new HashMap<>();

    Samples(List<Kind> kinds) {
      this.kinds = kinds;
    }

    List<Sample> of(Row row, Kind kind) {
      return all.computeIfAbsent(row, first -> new EnumMap<>(Kind.class))
          .computeIfAbsent(kind, first -> new ArrayList<>());
    }

    String markdown() {
      return String.join(
          "\n",
          table(
              "operations per second",
              kinds,
              (row, kind) -> spread("%,.0f", values(row, kind, Sample::perSecond))),
          table(
              kinds.get(0).title + " as a multiple of",
              kinds.subList(1, kinds.size()),
              this::ratio),
          table("CPU time in us / context switches per operation", kinds, this::cost));
    }

    private double[] values(Row row, Kind kind, ToDoubleFunction<Sample> figure) {
      return of(row, kind).stream().mapToDouble(figure).toArray();
    }

    /** Divides the rates of the same turn, which were measured seconds apart. */
    private String ratio(Row row, Kind kind) {
      double[] ours = values(row, kinds.get(0), Sample::perSecond);
      double[] theirs = values(row, kind, Sample::perSecond);
      if (ours.length == 0) {
        return "";
      }
      return spread(
          "%.2f",
          IntStream.range(0, theirs.length)
              .mapToDouble(turn -> ours[turn] / theirs[turn])
              .toArray());
    }

    private String cost(Row row, Kind kind) {
      return String.format(
          Locale.ROOT,
          "%,.0f / %.0f",
          median(values(row, kind, Sample::cpuMicros)),
          median(values(row, kind, Sample::contextSwitches)));
    }

    private static String spread(String format, double[] values) {
      DoubleSummaryStatistics range = DoubleStream.of(values).summaryStatistics();
      return String.format(
          Locale.ROOT,
          format + " (" + format + " to " + format + ")",
          median(values),
          range.getMin(),
          range.getMax());
    }

    private static double median(double[] values) {
      return Medians.median(DoubleStream.of(values));
    }

    private String table(String title, List<Kind> columns, BiFunction<Row, Kind, String> cell) {
      StringBuilder text = new StringBuilder("| " + title);
      columns.forEach(kind -> text.append(" | ").append(kind.title));
      text.append(" |\n|---|").append("--:|".repeat(columns.size())).append('\n');
      for (Row row : rows) {
        text.append("| ").append(row.title());
        columns.forEach(
            kind ->
                text.append(" | ").append(of(row, kind).isEmpty() ? "" : cell.apply(row, kind)));
        text.append(" |\n");
      }
      return text.toString();
    }
  }
}
