package io.replistore.bench.growth;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

/**
 * Measures each row at two sizes that are 10x apart, and fails if a cost per unit of result more
 * than doubles without an excuse.
 *
 * <p>Each argument is optional, and is a regular expression that a name must contain: {@code
 * features=} for a {@link Feature}, {@code via=} for a {@link Via}, {@code rows=} for a row, and
 * {@code scale=} for {@code base} or {@code million}.
 */
public final class Growth {
  private static final int ROUNDS = 4;

  /** Calls that take this long are steady without further rounds. */
  private static final long ROUNDS_NANOS = 500_000_000;

  /** A mark counts only if each of these attempts has it. */
  private static final int ATTEMPTS = 4;

  private final Map<String, String> filters =
      new HashMap<>(Map.of("features", "", "via", "", "rows", "", "scale", ""));
  private final List<Result> results = new ArrayList<>();
  private int failures;

  private Growth(String[] args) {
    for (String arg : args) {
      String[] parts = arg.split("=", 2);
      if (parts.length < 2 || filters.replace(parts[0], parts[1]) == null) {
        throw new IllegalArgumentException(
            "\"" + arg + "\" must be NAME=REGEX, for one of " + filters.keySet());
      }
    }
  }

  public static void main(String[] args) throws Exception {
    Growth growth = new Growth(args);
    System.out.println(Result.HEADER);
    for (int members : List.of(0, 1, 3)) {
      growth.run(members, false);
    }
    growth.run(1, true);
    System.out.println("\n" + Result.summary(growth.results));
    System.out.println("\nFailed rows: " + growth.failures);
    boolean isMarked = growth.results.stream().anyMatch(Result::isMarked);
    System.exit(isMarked || growth.failures > 0 || growth.results.isEmpty() ? 1 : 0);
  }

  private boolean selects(String filter, Object name) {
    return Pattern.compile(filters.getOrDefault(filter, ""), Pattern.CASE_INSENSITIVE)
        .matcher(name.toString())
        .find();
  }

  private void run(int members, boolean isMillion) throws Exception {
    List<Map.Entry<Feature, Via>> plan = new ArrayList<>();
    for (Feature feature : Feature.values()) {
      for (Via via : Via.values()) {
        boolean exists =
            via.members == members && feature.isOffered(via) && (feature.usesKeys() || !isMillion);
        if (exists && selects("features", feature) && selects("via", via)) {
          plan.add(Map.entry(feature, via));
        }
      }
    }
    if (plan.isEmpty() || !selects("scale", isMillion ? "million" : "base")) {
      return;
    }
    int scale = isMillion ? 10 : 1;
    int keys =
        plan.stream().anyMatch(step -> step.getKey().usesKeys()) ? Feature.READS.size * scale : 0;
    try (Deployment small = new Deployment(members, keys);
        Deployment large = new Deployment(members, 10 * keys)) {
      for (Map.Entry<Feature, Via> step : plan) {
        run(step.getKey(), step.getValue(), step.getKey().size * scale, small, large);
      }
    }
  }

  private void run(Feature feature, Via via, int size, Deployment smaller, Deployment larger)
      throws Exception {
    try (Site small = new Site(smaller, feature, via, size);
        Site large = new Site(larger, feature, via, 10 * size)) {
      awaitIdle(larger);
      for (int row = 0; row < small.rows.size(); row++) {
        String name = feature.name().toLowerCase(Locale.ROOT) + ": " + small.rows.get(row).name();
        if (!selects("rows", name)) {
          continue;
        }
        try {
          Result result = measure(name, via, row, small, large);
          for (int attempt = 1; attempt < ATTEMPTS && result.isMarked(); attempt++) {
            awaitIdle(larger);
            result = measure(name, via, row, small, large);
          }
          results.add(result);
          System.out.println(result.line());
        } catch (RuntimeException | ExecutionException e) {
          failures++;
          System.out.println(
              "| " + name + " | " + via + " | | | | | | | | **failed**: " + e + " |");
        }
      }
    }
  }

  /** The sizes take turns, so that they share the JIT's progress and the background's load. */
  private static Result measure(String name, Via via, int row, Site small, Site large)
      throws Exception {
    List<Cost> smaller = new ArrayList<>();
    List<Cost> larger = new ArrayList<>();
    long start = System.nanoTime();
    for (int round = 0;
        round <= ROUNDS && (round < 2 || System.nanoTime() - start < ROUNDS_NANOS);
        round++) {
      smaller.add(Cost.sample(small.rows.get(row).call(), small.deployment));
      larger.add(Cost.sample(large.rows.get(row).call(), large.deployment));
    }
    // The first round is the warm-up.
    smaller.removeFirst();
    larger.removeFirst();
    return new Result(
        name, via, small.size, small.rows.get(row).excuse(), Cost.of(smaller), Cost.of(larger));
  }

  /** Waits up to 30 s for the work that loading leaves behind, such as RocksDB's compactions. */
  private static void awaitIdle(Deployment larger) throws InterruptedException {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    for (int i = 0; i < 300; i++) {
      long before = system.getProcessCpuTime();
      long requests = larger.requests();
      Thread.sleep(100);
      if (system.getProcessCpuTime() - before <= 20_000_000 && larger.requests() == requests) {
        return;
      }
    }
  }
}
