package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the targets of a table in rotation, so that noise on the machine affects all of them. A
 * target keeps running for the next table that includes it, because a new JVM would be cold.
 */
final class Comparison implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final int QUIET_CHECKS_MAX = 20;
  private static final long QUIET_CHECK_MILLIS = 250;

  /** As a fraction of one CPU. */
  private static final double QUIET_SHARE = 0.5;

  /** A rate counts as faster from this factor on; less is noise. */
  private static final double FASTER = 1.05;

  private final Hosts hosts = new Hosts(List.of());

  /** The runs with which each running target has been warmed up for earlier tables. */
  private final Map<Target, Set<Run>> warm = new LinkedHashMap<>();

  /** Selects the targets of the following warm-up and rounds. */
  void select(List<Target> targets) throws IOException, InterruptedException {
    hosts.keepOnly(targets);
    Map<Target, Set<Run>> earlier = Map.copyOf(warm);
    warm.clear();
    targets.forEach(target -> warm.put(target, earlier.getOrDefault(target, new HashSet<>())));
  }

  /**
   * Runs writes, then all of the table's workloads, on each target until throughput stops rising
   * and JIT compilation is done. Many clients get there much sooner, but a single client takes
   * other code paths, so its runs are included too.
   *
   * @param millis how long a target runs one workload at a time
   * @param turnsMax the limit on turns: some targets are never steady
   */
  void warmUp(Table table, long millis, long turnsMax) throws IOException, InterruptedException {
    Run write = new Run(Workload.PUT, 1, table.runs().getFirst().shape());
    Map<Shape, List<Run>> runs =
        Stream.concat(
                Stream.concat(Stream.of(write), table.runs().stream()).map(Run::withManyCallers),
                table.runs().stream().filter(run -> run.callers() == 1))
            .distinct()
            .collect(Collectors.groupingBy(Run::shape, LinkedHashMap::new, Collectors.toList()));
    for (List<Run> together : runs.values()) {
      // Processes that are started for each run do not get warm.
      boolean reopensPerRun = together.stream().anyMatch(run -> run.workload().reopensPerRun());
      warmUp(together, millis, reopensPerRun ? 1 : turnsMax);
      for (Set<Run> done : warm.values()) {
        // Another shape or a restart has replaced the members in other processes.
        done.removeIf(run -> !run.shape().equals(together.getFirst().shape()));
        done.addAll(together);
        done.removeIf(run -> reopensPerRun);
      }
    }
  }

  /**
   * Alternates the workloads, as the measurement does: after a period of only reads, the JIT has
   * discarded code that writes need. So a run that is warm from an earlier table gets one turn too.
   */
  private void warmUp(List<Run> runs, long millis, long turnsMax)
      throws IOException, InterruptedException {
    Map<Run, Map<Target, Double>> best = new HashMap<>();
    boolean getsFaster = true;
    for (int turn = 0; getsFaster && turn < turnsMax; turn++) {
      getsFaster = false;
      for (Run run : runs) {
        Map<Target, Double> rates = best.computeIfAbsent(run, first -> new LinkedHashMap<>());
        for (Map.Entry<Target, Set<Run>> target : warm.entrySet()) {
          if (turn == 0 || !target.getValue().contains(run)) {
            getsFaster |= isFaster(target.getKey(), new Order(run, 0, millis), rates);
          }
        }
      }
    }
  }

  /** Runs it; returns whether the target beat its best rate, and records the new best. */
  private boolean isFaster(Target target, Order order, Map<Target, Double> best)
      throws IOException, InterruptedException {
    double rate = measure(target, order).map(Measurement::perSecond).orElse(0.0);
    Run run = order.run();
    System.out.printf("warm-up: %s, %s, %s: %.0f/s%n", target, run.workload(), run.size(), rate);
    boolean isFaster = rate > best.getOrDefault(target, 0.0) * FASTER;
    if (isFaster) {
      best.put(target, rate);
    }
    return isFaster;
  }

  /**
   * Measures everything once, and prints it. A target that has exited is skipped from then on.
   *
   * @param warmUpMillis how long callers work before each run is measured
   * @param millis how long it is measured
   */
  List<Measurement> round(Table table, long warmUpMillis, long millis)
      throws IOException, InterruptedException {
    List<Measurement> measurements = new ArrayList<>();
    // Run by run across all targets, so that compared results are close in time.
    for (Run run : table.runs()) {
      Order order = new Order(run, warmUpMillis, millis);
      for (Target target : warm.keySet()) {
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
  static void awaitQuiet() throws InterruptedException {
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
    return hosts.query(target, order, Measurement.class);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    hosts.close();
  }
}
