package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import io.replistore.bench.compare.Deployment.Sample;
import io.replistore.bench.compare.Scenario.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Compares {@link Deployment}s, with callers on one follower and on all instances at once. All
 * systems stay up, and take turns at each row in an order that rotates.
 *
 * @param rows what is measured
 * @param loadMillis how much load each system must have had first, earlier tables included
 * @param agedKeys the number of keys for {@link Client#age}, if the scenario is aged
 * @param settleTurns how many further turns warm up the JVMs
 * @param turns how many are measured
 * @param millis the length of each run
 */
record DeploymentTable(
    Scenario scenario,
    List<Row> rows,
    long loadMillis,
    long agedKeys,
    long settleTurns,
    long turns,
    long millis) {
  private static final long PROBE_PAUSE_MILLIS = 50;

  /**
   * Returns the tables in Markdown. The ratios compare the first of {@code kinds} with the others.
   */
  String measure(Deployments deployments, List<Kind> kinds) throws Exception {
    Map<Kind, Deployment> running = new EnumMap<>(Kind.class);
    for (Kind kind : kinds) {
      long begin = System.nanoTime();
      Deployment deployment = deployments.prepare(kind, scenario);
      if (scenario == Scenario.AGED_DEPLOYMENT) {
        Instance.Command.AGE.query(deployment.follower(), agedKeys);
      }
      warmUp(deployment);
      running.put(kind, deployment);
      System.out.printf(
          "%s: prepared %s in %.0f s%n", scenario, kind, (System.nanoTime() - begin) / 1e9);
    }
    if (scenario != Scenario.DELAYED_DEPLOYMENT) {
      return takeTurns(kinds, running);
    }
    deployments.link().calibrate();
    Future<String> tables = Callers.THREADS.submit(() -> takeTurns(kinds, running));
    Histogram nanos =
        RoundTripProbe.measure(deployments.link(), PROBE_PAUSE_MILLIS, all -> tables.isDone());
    return tables.get()
        + String.format(
            Locale.ROOT,
            "\nThe round trip measured during these turns was %.2f ms (p50) and %.2f ms (p90).\n",
            nanos.getValueAtPercentile(50) / 1e6,
            nanos.getValueAtPercentile(90) / 1e6);
  }

  /** Uses all rows of the scenario, so that a selection does not change what gets compiled. */
  private void warmUp(Deployment deployment) throws Exception {
    List<Row> all = scenario.rows();
    for (int i = 0; deployment.loadMillis() < loadMillis; i++) {
      deployment.measure(all.get(i % all.size()), millis);
    }
  }

  private String takeTurns(List<Kind> kinds, Map<Kind, Deployment> running) throws Exception {
    Samples samples = new Samples(kinds);
    List<Kind> order = new ArrayList<>(kinds);
    for (long turn = -settleTurns; turn < turns; turn++) {
      Collections.rotate(order, 1);
      for (Row row : rows) {
        for (Kind kind : order) {
          Optional<Sample> sample = Objects.requireNonNull(running.get(kind)).measure(row, millis);
          System.out.printf("turn %d: %s, %s: %s%n", turn, kind, row.title(), sample);
          if (turn >= 0) {
            sample.ifPresent(samples.of(row, kind)::add);
          }
        }
      }
    }
    return samples.markdown();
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
              (row, kind) -> Medians.spread("%,.0f", values(row, kind, Sample::perSecond))),
          table(
              kinds.getFirst().title + " as a multiple of",
              kinds.subList(1, kinds.size()),
              this::ratio),
          table("CPU time in us / context switches per operation", kinds, this::cost));
    }

    private double[] values(Row row, Kind kind, ToDoubleFunction<Sample> figure) {
      return of(row, kind).stream().mapToDouble(figure).toArray();
    }

    /** Divides the rates of the same turn, which were measured seconds apart. */
    private String ratio(Row row, Kind kind) {
      double[] ours = values(row, kinds.getFirst(), Sample::perSecond);
      double[] theirs = values(row, kind, Sample::perSecond);
      if (ours.length == 0) {
        return "";
      }
      return Medians.spread(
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

    private static double median(double[] values) {
      return Medians.median(DoubleStream.of(values));
    }

    private String table(String title, List<Kind> columns, BiFunction<Row, Kind, String> cell) {
      StringBuilder text = new StringBuilder("| " + title);
      columns.forEach(kind -> text.append(" | ").append(kind.title));
      text.append(" |\n|---|").append("--:|".repeat(columns.size())).append('\n');
      for (Row row : rows) {
        text.append("| ").append(row.title());
        columns.forEach(kind ->
            text.append(" | ").append(of(row, kind).isEmpty() ? "" : cell.apply(row, kind)));
        text.append(" |\n");
      }
      return text.toString();
    }
  }
}
