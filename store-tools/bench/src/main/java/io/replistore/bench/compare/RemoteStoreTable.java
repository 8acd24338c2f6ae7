package io.replistore.bench.compare;

import io.replistore.bench.engine.ScratchDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares {@code RemoteStore} with jetcd. Each has a JVM of its own, and they take turns on the
 * same etcd.
 *
 * @param settleMillis how long each run warms up before the first round
 * @param millis how long each run is measured in a round
 */
record RemoteStoreTable(long settleMillis, long millis, long rounds) {
  static final String NAME = "REMOTE_STORE";

  private static final Target OURS = Target.SHARED_REMOTE_STORE;
  private static final Target THEIRS = Target.SHARED_JETCD;
  private static final Shape SHAPE = Shape.USUAL.keys(10_000).watchers(1);
  private static final List<Run> RUNS =
      List.of(
          new Run(Workload.PUT, 64, SHAPE),
          new Run(Workload.GET, 64, SHAPE),
          new Run(Workload.PUT, 1, SHAPE),
          new Run(Workload.GET, 1, SHAPE),
          new Run(Workload.SWAP, 1, SHAPE),
          new Run(Workload.LOCK, 1, SHAPE),
          new Run(Workload.FAN_OUT, 1, SHAPE),
          new Run(Workload.FAN_OUT, 1, SHAPE.watchers(100)));

  /** Starts an etcd cluster of this size, and returns the table in Markdown. */
  String measure(int members) throws Exception {
    if (!Target.ETCD.available()) {
      throw new IllegalStateException(
          NAME + " needs etcd 3.5.13 or later; set -Dbench.etcd to its path");
    }
    try (ScratchDirectory scratch = new ScratchDirectory();
        EtcdServers etcd = EtcdServers.etcd(Place.in(scratch.path()), members)) {
      EtcdClient.leader(etcd); // waits for a leader
      return throughput(etcd) + "\n" + jobs(etcd);
    }
  }

  private String throughput(EtcdServers etcd) throws IOException, InterruptedException {
    Map<Run, Samples> rates = new LinkedHashMap<>();
    try (Hosts hosts = new Hosts(List.of(etcd.sharing()))) {
      hosts.keepOnly(turns(0));
      for (Run run : RUNS) {
        for (Target target : turns(0)) {
          rate(hosts, target, new Order(run, 0, settleMillis));
        }
      }
      for (int round = 0; round < rounds; round++) {
        for (Run run : RUNS) {
          for (Target target : turns(round)) {
            Comparison.awaitQuiet();
            double rate = rate(hosts, target, new Order(run, millis / 4, millis));
            rates.computeIfAbsent(run, first -> new Samples()).add(target, rate);
          }
        }
      }
    }
    StringBuilder table = new StringBuilder(header("operations per second"));
    rates.forEach((run, samples) -> table.append(samples.row(title(run))));
    return table.toString();
  }

  private static double rate(Hosts hosts, Target target, Order order)
      throws IOException, InterruptedException {
    String what = target.title() + ", " + title(order.run());
    Measurement result =
        hosts
            .query(target, order, Measurement.class)
            .orElseThrow(() -> new IllegalStateException("no result for " + what));
    System.out.printf("%s: %.0f/s, %d failures%n", what, result.perSecond(), result.failures());
    return result.perSecond();
  }

  private String jobs(EtcdServers etcd) throws IOException, InterruptedException {
    Samples times = new Samples();
    for (int round = 0; round < rounds; round++) {
      for (Target target : turns(round)) {
        Class<?> main = target == OURS ? LockJobs.WithRemoteStore.class : LockJobs.WithJetcd.class;
        List<String> command = ChildProcess.javaCommandWithOnly(List.of(), main, etcd.endpoints());
        Comparison.awaitQuiet();
        long begin = System.nanoTime();
        try (ChildProcess job = ChildProcess.interactive(command)) {
          job.receive();
          times.add(target, (System.nanoTime() - begin) / 1e6);
        }
      }
    }
    return header("milliseconds") + times.row("from the start of a JVM until it holds a lock");
  }

  /** The order alternates, so that neither client always follows the other's background work. */
  private static List<Target> turns(int round) {
    return round % 2 == 0 ? List.of(THEIRS, OURS) : List.of(OURS, THEIRS);
  }

  private static String title(Run run) {
    String size =
        run.workload() == Workload.FAN_OUT
            ? "watchers: " + run.shape().watchers()
            : "threads: " + run.callers();
    return run.workload().title() + " (" + size + ")";
  }

  private static String header(String unit) {
    String columns = String.join(" | ", THEIRS.title(), OURS.title(), "x " + THEIRS.title());
    return "| " + unit + ", median (min to max) | " + columns + " |\n|---|--:|--:|--:|\n";
  }

  /** The results of one row, from all rounds. */
  private static final class Samples {
    private final List<Double> ours = new ArrayList<>();
    private final List<Double> theirs = new ArrayList<>();

    void add(Target target, double value) {
      (target == OURS ? ours : theirs).add(value);
    }

    String row(String title) {
      double ratio = median(ours) / median(theirs);
      return String.format(
          Locale.ROOT, "| %s | %s | %s | %.2f |\n", title, cell(theirs), cell(ours), ratio);
    }

    private static String cell(List<Double> values) {
      return String.format(
          Locale.ROOT,
          "%,.0f (%,.0f to %,.0f)",
          median(values),
          Collections.min(values),
          Collections.max(values));
    }

    private static double median(List<Double> values) {
      return Medians.median(values.stream().mapToDouble(Double::doubleValue));
    }
  }
}
