package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Measures tables, prints them, and keeps the results. Run it from the root with
 *
 * <pre>{@code
 * ./mvnw -q -pl store-tools/bench -am compile exec:exec -Dcompare="WRITES READS rounds=3"
 * }</pre>
 *
 * <p>The tables are those of {@link Table}, {@code DEPLOYMENT}, {@code DELAYED_DEPLOYMENT}, {@code
 * FOOTPRINT}, {@code OPEN_LOOP}, {@code REMOTE_STORE}, {@code QUEUE_WORKERS}, {@code TTL_KEYS},
 * {@code TTL_EXPIRY} and {@code TTL_PUTS}; {@code ALL} stands for all of them. {@code TTL_UPGRADE}
 * needs 0.4.0 as the baseline. {@code DOCS} writes the latest results into the documentation:
 * {@code -Dcompare="ALL DOCS"} regenerates everything.
 *
 * <p>Options and their defaults: {@code settle=5000}, the milliseconds per workload in the warm-up
 * turns, which repeat until throughput stops rising, at most {@code turns=24} times; then {@code
 * rounds=3} with {@code warmUp=500} and {@code time=2000}, the milliseconds of each run; {@code
 * targets=}, a comma-separated subset of the table's targets. With a table's name as its prefix, as
 * in {@code READS.turns=3}, an option applies to that table only.
 *
 * <p>The other tables take only options with their prefix: {@code DEPLOYMENT.settle=6} and {@code
 * DEPLOYMENT.turns=9}, both in turns, {@code DEPLOYMENT.time=1000}, and {@code
 * DEPLOYMENT.systems=}, a list of {@link Deployment.Kind}s; the same for {@code
 * DELAYED_DEPLOYMENT}, {@code QUEUE_WORKERS} and {@code TTL_PUTS}; {@code TTL_KEYS.keys=3000000},
 * {@code TTL_KEYS.rounds=5}, {@code TTL_EXPIRY.keys=3000000}, {@code TTL_EXPIRY.after=400000} and
 * {@code TTL_UPGRADE.keys=200000}; {@code FOOTPRINT.settle=35000} and {@code FOOTPRINT.time=15000};
 * {@code OPEN_LOOP.settle=6000} and {@code OPEN_LOOP.time=15000}; {@code REMOTE_STORE.settle=3000},
 * {@code REMOTE_STORE.time=1000}, {@code REMOTE_STORE.rounds=5} and {@code REMOTE_STORE.members=1}.
 *
 * <p>On JDK 21 and later, {@code -Dbench.virtual=true} runs clients on virtual threads.
 */
public final class Compare {
  private final Results results = new Results(Path.of("target", "compare"));
  private final Map<String, String> options;
  private final Comparison comparison;

  private Compare(Map<String, String> options, Comparison comparison) {
    this.options = options;
    this.comparison = comparison;
  }

  public static void main(String[] args) throws Exception {
    Map<String, String> options =
        Arrays.stream(args)
            .filter(word -> word.contains("="))
            .map(word -> word.split("=", 2))
            .collect(Collectors.toMap(word -> word[0], word -> word[1]));
    try (Comparison comparison = new Comparison()) {
      Compare compare = new Compare(options, comparison);
      for (String word : args) {
        if (!word.contains("=")) {
          compare.run(word);
        }
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // also ends the child processes
    }
    System.exit(0); // third-party clients leave threads running
  }

  private void run(String word) throws Exception {
    switch (word) {
      case "DOCS" -> Document.write(Path.of("../.."), results);
      case "ALL" -> {
        for (Table table : Table.values()) {
          measure(table);
        }
        run(DeploymentTable.NAME);
        run(DeploymentTable.DELAYED);
        run(DeploymentTable.TTL);
        run(DeploymentTable.WORKERS);
        run(TtlKeysTable.NAME);
        run(TtlExpiry.NAME);
        run(FootprintTable.NAME);
        run(OpenLoopTable.NAME);
        if (Target.ETCD.available()) {
          run(RemoteStoreTable.NAME);
        }
      }
      case FootprintTable.NAME -> {
        comparison.select(List.of());
        save(word, FootprintTable.measure(own(word, "settle", 35_000), own(word, "time", 15_000)));
      }
      case OpenLoopTable.NAME -> {
        comparison.select(List.of());
        save(word, OpenLoopTable.measure(own(word, "settle", 6_000), own(word, "time", 15_000)));
      }
      case RemoteStoreTable.NAME -> {
        comparison.select(List.of());
        RemoteStoreTable table =
            new RemoteStoreTable(
                own(word, "settle", 3_000), own(word, "time", 1_000), own(word, "rounds", 5));
        save(word, table.measure(Math.toIntExact(own(word, "members", 1))));
      }
      case TtlKeysTable.NAME -> {
        comparison.select(List.of());
        save(word, TtlKeysTable.measure(own(word, "keys", 3_000_000), own(word, "rounds", 5)));
      }
      case TtlExpiry.NAME ->
          save(word, TtlExpiry.measure(own(word, "keys", 3_000_000), own(word, "after", 400_000)));
      case TtlUpgrade.NAME -> save(word, TtlUpgrade.measure(own(word, "keys", 200_000)));
      case DeploymentTable.NAME, DeploymentTable.TTL, DeploymentTable.WORKERS ->
          deploy(word, Duration.ZERO);
      case DeploymentTable.DELAYED -> deploy(word, Duration.ofMillis(1));
      default -> measure(Table.valueOf(word));
    }
  }

  private void deploy(String table, Duration roundTrip) throws Exception {
    comparison.select(List.of());
    String systems =
        options.getOrDefault(table + ".systems", "EMBEDDED,BASELINE,ZOOKEEPER,ETCD,CLIENT");
    List<Deployment.Kind> kinds =
        Arrays.stream(systems.split(",", -1))
            .map(Deployment.Kind::valueOf)
            .filter(Deployment.Kind::isAvailable)
            .toList();
    save(
        table,
        new DeploymentTable(
                DeploymentTable.rowsOf(table),
                roundTrip,
                own(table, "settle", 6),
                own(table, "turns", 9),
                own(table, "time", 1_000))
            .measure(kinds));
  }

  private void save(String table, String markdown) throws IOException {
    results.saveMarkdown(table, markdown);
    System.out.println(markdown);
  }

  private void measure(Table table) throws IOException, InterruptedException {
    comparison.select(
        Arrays.stream(option(table, "targets", table.targetNames()).split(",", -1))
            .map(Target::valueOf)
            .filter(Target::available)
            .toList());
    long settle = number(table, "settle", 5_000);
    if (settle > 0) {
      comparison.warmUp(table, settle, number(table, "turns", 24));
    }
    List<Measurement> measurements = new ArrayList<>();
    for (long round = number(table, "rounds", 3); round > 0; round--) {
      measurements.addAll(
          comparison.round(table, number(table, "warmUp", 500), number(table, "time", 2_000)));
    }
    results.save(table, measurements);
    System.out.println(Report.markdown(table, measurements));
  }

  private String option(Table table, String name, String otherwise) {
    return options.getOrDefault(table + "." + name, options.getOrDefault(name, otherwise));
  }

  private long number(Table table, String name, long otherwise) {
    return Long.parseLong(option(table, name, Long.toString(otherwise)));
  }

  private long own(String table, String name, long otherwise) {
    return Long.parseLong(options.getOrDefault(table + "." + name, Long.toString(otherwise)));
  }
}
