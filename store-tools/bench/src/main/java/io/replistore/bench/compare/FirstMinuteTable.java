package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.replistore.bench.compare.Deployment.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * The latency of one blocking caller on a follower, at 50 requests/s, in JVMs that just started.
 */
final class FirstMinuteTable {
  static final String NAME = "FIRST_MINUTE";

  private static final long INTERVAL_MILLIS = 20;

  /** The caller takes them in turn. */
  private static final List<Workload> ROWS = List.of(Workload.PUT, Workload.GET, Workload.LOCK);

  private FirstMinuteTable() {}

  /** The latencies of one workload in one start, in milliseconds. */
  record Latency(double p50, double p99) {}

  /**
   * Returns the table in Markdown. The systems take turns, so that a busy period affects all.
   *
   * @param starts how often each system starts empty, and then restarts with its data
   */
  static String measure(List<Kind> kinds, DelayedLink link, long millis, long starts)
      throws Exception {
    Map<String, Map<Kind, List<Latency>>> rows = new LinkedHashMap<>();
    for (int start = 0; start < starts; start++) {
      for (Kind kind : kinds) {
        try (Deployment deployment = new Deployment(kind, Scenario.COLD_DEPLOYMENT, link, false)) {
          add(rows, "new cluster", kind, latencies(deployment, millis));
          deployment.restart();
          add(rows, "after a restart", kind, latencies(deployment, millis));
        }
      }
    }
    StringBuilder text = new StringBuilder("| p50 / p99 (range of p99), ms, median of ");
    text.append(starts).append(" starts");
    kinds.forEach(kind -> text.append(" | ").append(kind.title));
    text.append(" |\n|---|").append("--:|".repeat(kinds.size())).append('\n');
    rows.forEach((title, cells) -> {
      text.append("| ").append(title);
      cells.values().forEach(cell -> text.append(" | ").append(cell(cell)));
      text.append(" |\n");
    });
    return text.toString();
  }

  private static Latency[] latencies(Deployment deployment, long millis) throws Exception {
    return Instance.Command.FIRST_MINUTE.query(deployment.follower(), millis, Latency[].class);
  }

  private static void add(
      Map<String, Map<Kind, List<Latency>>> rows, String phase, Kind kind, Latency[] latencies) {
    for (int i = 0; i < ROWS.size(); i++) {
      rows.computeIfAbsent(ROWS.get(i).title() + ", " + phase, _ -> new LinkedHashMap<>())
          .computeIfAbsent(kind, _ -> new ArrayList<>())
          .add(latencies[i]);
    }
  }

  /** Runs in the {@link Instance}, and returns the latency of each workload. */
  static List<Latency> run(Stage stage, long millis) throws Exception {
    List<Histogram> nanos = ROWS.stream().map(row -> new Histogram(ClosedLoop.DIGITS)).toList();
    long start = System.nanoTime();
    for (int i = 0; i < millis / INTERVAL_MILLIS; i++) {
      int row = i % ROWS.size();
      Workload.Operation operation = ROWS.get(row).prepare(stage, 0);
      long begin = await(start + MILLISECONDS.toNanos(i * INTERVAL_MILLIS));
      operation.run();
      nanos.get(row).recordValue(System.nanoTime() - begin);
    }
    return nanos.stream()
        .map(h -> new Latency(h.getValueAtPercentile(50) / 1e6, h.getValueAtPercentile(99) / 1e6))
        .toList();
  }

  /** Returns when latency begins: waiting for a slow request counts, but oversleeping does not. */
  private static long await(long due) {
    long begin = due;
    while (System.nanoTime() < due) {
      LockSupport.parkNanos(due - System.nanoTime());
      begin = System.nanoTime();
    }
    return begin;
  }

  private static String cell(List<Latency> starts) {
    return String.format(
        Locale.ROOT,
        "%.2f / %s",
        Medians.median(starts.stream().mapToDouble(Latency::p50)),
        Medians.spread("%.1f", starts.stream().mapToDouble(Latency::p99).toArray()));
  }
}
