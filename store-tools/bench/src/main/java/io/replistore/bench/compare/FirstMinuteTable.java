package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.replistore.bench.compare.Deployment.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

  /**
   * Starts and measures one system after the other, and returns the table in Markdown.
   *
   * @param restarts how often the application restarts between loading the data and the measurement
   */
  static String measure(Deployments deployments, List<Kind> kinds, long millis, long restarts)
      throws Exception {
    deployments.stopAll();
    StringBuilder text = new StringBuilder("| latency, p50 / p99, ms");
    List<String[]> columns = new ArrayList<>();
    for (Kind kind : kinds) {
      text.append(" | ").append(kind.title);
      Deployment deployment = deployments.prepare(kind, Scenario.COLD_DEPLOYMENT);
      for (int i = 0; i < restarts; i++) {
        deployment.restart();
      }
      ChildProcess follower = deployment.follower();
      columns.add(Instance.Command.FIRST_MINUTE.query(follower, millis).split(",", -1));
    }
    text.append(" |\n|---|").append("--:|".repeat(kinds.size())).append('\n');
    for (int row = 0; row < ROWS.size(); row++) {
      text.append("| ").append(ROWS.get(row).title());
      for (String[] column : columns) {
        text.append(" | ").append(column[row]);
      }
      text.append(" |\n");
    }
    return text.toString();
  }

  /** Runs in the {@link Instance}, and returns its cells, separated by commas. */
  static String column(Stage stage, long millis) throws Exception {
    List<Histogram> nanos = ROWS.stream().map(row -> new Histogram(ClosedLoop.DIGITS)).toList();
    long start = System.nanoTime();
    for (int i = 0; i < millis / INTERVAL_MILLIS; i++) {
      int row = i % ROWS.size();
      Workload.Operation operation = ROWS.get(row).prepare(stage, 0);
      long begin = await(start + MILLISECONDS.toNanos(i * INTERVAL_MILLIS));
      operation.run();
      nanos.get(row).recordValue(System.nanoTime() - begin);
    }
    return String.join(",", nanos.stream().map(FirstMinuteTable::cell).toList());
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

  private static String cell(Histogram nanos) {
    return String.format(
        Locale.ROOT,
        "%.2f / %.1f",
        nanos.getValueAtPercentile(50) / 1e6,
        nanos.getValueAtPercentile(99) / 1e6);
  }
}
