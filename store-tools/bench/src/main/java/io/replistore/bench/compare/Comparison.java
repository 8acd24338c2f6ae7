package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the targets of a table in rotation, so that noise on the machine affects all of them.
 * Their JVMs run until the end, because new ones would be cold; an idle one uses almost no CPU.
 */
final class Comparison implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final int QUIET_CHECKS_MAX = 20;
  private static final long QUIET_CHECK_MILLIS = 250;

  /** As a fraction of one CPU. */
  private static final double QUIET_SHARE = 0.5;

  /** A rate counts as faster from this factor on; less is noise. */
  private static final double FASTER = 1.05;

  /** Some targets get slower, because the store grows, or are never steady. */
  private static final int WARM_UP_ROUNDS_MAX = 24;

  private final Map<Target, ChildProcess> hosts = new LinkedHashMap<>();
  private final Table table;

  /** Starts a {@link Host} for each target. */
  Comparison(Table table, List<Target> targets) throws IOException {
    this.table = table;
    for (Target target : targets) {
      hosts.put(target, ChildProcess.java(Host.class, List.of(target.name())));
    }
  }

  /**
   * Runs writes, then all of the table's workloads, on each target until throughput stops rising
   * and JIT compilation is done. With a single client that would take much longer.
   *
   * @param millis how long a target runs one workload at a time
   */
  void warmUp(long millis) throws IOException, InterruptedException {
    Run write = new Run(Workload.PUT, 1, table.runs().get(0).shape());
    Map<Shape, List<Run>> runs =
        Stream.concat(Stream.of(write), table.runs().stream())
            .map(Run::withManyCallers)
            .distinct()
            .collect(Collectors.groupingBy(Run::shape, LinkedHashMap::new, Collectors.toList()));
    for (List<Run> together : runs.values()) {
      warmUp(together, millis);
    }
  }

  /**
   * Alternates the workloads, as the measurement does: after a period of only reads, the JIT has
   * discarded code that writes need.
   */
  private void warmUp(List<Run> runs, long millis) throws IOException, InterruptedException {
    // Processes that are started for each run do not get warm.
    boolean opensAnew = runs.stream().anyMatch(run -> run.workload().opensAnew());
    int roundsMax = opensAnew ? 1 : WARM_UP_ROUNDS_MAX;
    Map<Order, Map<Target, Double>> best = new HashMap<>();
    boolean getsFaster = true;
    for (int round = 0; getsFaster && round < roundsMax; round++) {
      getsFaster = false;
      for (Run run : runs) {
        Order order = new Order(run, 0, millis);
        getsFaster |= isFaster(order, best.computeIfAbsent(order, first -> new HashMap<>()));
      }
    }
  }

  /** Runs it on each target; returns whether any beat its best rate, and records the new best. */
  private boolean isFaster(Order order, Map<Target, Double> best)
      throws IOException, InterruptedException {
    boolean isFaster = false;
    for (Target target : List.copyOf(hosts.keySet())) {
      double rate = measure(target, order).map(Measurement::perSecond).orElse(0.0);
      if (rate > best.getOrDefault(target, 0.0) * FASTER) {
        best.put(target, rate);
        isFaster = true;
      }
    }
    return isFaster;
  }

  /**
   * Measures everything once, and prints it. A target that has exited is skipped from then on.
   *
   * @param warmUpMillis how long callers work before each run is measured
   * @param millis how long it is measured
   */
  List<Measurement> round(long warmUpMillis, long millis) throws IOException, InterruptedException {
    List<Measurement> measurements = new ArrayList<>();
    // Run by run across all targets, so that compared results are close in time.
    for (Run run : table.runs()) {
      Order order = new Order(run, warmUpMillis, millis);
      for (Target target : List.copyOf(hosts.keySet())) {
        awaitQuiet();
        measure(target, order).ifPresent(measurements::add);
      }
    }
    for (Measurement measurement : measurements) {
      System.out.println(JSON.writeValueAsString(measurement));
    }
    return measurements;
  }

  /**
   * Waits for the previous target's background work, which would slow down the next one. The wait
   * is short, because some targets are never idle.
   */
  private static void awaitQuiet() throws InterruptedException {
    double before = SystemMetrics.cpuSeconds();
    for (int check = 0; check < QUIET_CHECKS_MAX; check++) {
      Thread.sleep(QUIET_CHECK_MILLIS);
      double now = SystemMetrics.cpuSeconds();
      if ((now - before) * 1_000 < QUIET_SHARE * QUIET_CHECK_MILLIS) {
        return;
      }
      before = now;
    }
  }

  /** Empty if the target does not support the run, or has exited. */
  private Optional<Measurement> measure(Target target, Order order)
      throws IOException, InterruptedException {
    ChildProcess host = hosts.get(target);
    if (host == null) {
      return Optional.empty();
    }
    try {
      String response = query(host, JSON.writeValueAsString(order));
      return response.isEmpty()
          ? Optional.empty()
          : Optional.of(JSON.readValue(response, Measurement.class));
    } catch (IOException e) {
      System.err.println(target + " is skipped: " + e.getMessage());
      hosts.remove(target);
      host.close();
      return Optional.empty();
    }
  }

  private static String query(ChildProcess host, String line) throws IOException {
    BufferedWriter input = host.input();
    input.write(line);
    input.newLine();
    input.flush();
    String response = host.output().readLine();
    if (response == null) {
      throw new IOException("its process exited; see the output above");
    }
    return response;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    for (ChildProcess host : hosts.values()) {
      host.close();
    }
  }
}
