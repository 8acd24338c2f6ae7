package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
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
 * <p>The tables are those of {@link Table} and {@link Scenario}, {@code FIRST_MINUTE}, {@code
 * FOOTPRINT}, {@code LOW_RATE}, {@code ROLLING_RESTART}, {@code OPEN_LOOP}, {@code REMOTE_STORE},
 * {@code TTL_KEYS} and {@code TTL_EXPIRY}; {@code ALL} stands for all of them. {@code DOCS} writes
 * the latest results into the documentation: {@code -Dcompare="ALL DOCS"} regenerates everything.
 *
 * <p>Options and their defaults: {@code settle=5000}, the milliseconds per workload in the warm-up
 * turns, which repeat until throughput stops rising, at most {@code turns=24} times; then {@code
 * rounds=3} with {@code warmUp=500} and {@code time=2000}, the milliseconds of each run; {@code
 * targets=}, a comma-separated subset of the table's targets. With a table's name as its prefix, as
 * in {@code READS.turns=3}, an option applies to that table only.
 *
 * <p>The scenarios share their JVMs if they follow each other. Their options have the table's name
 * as a prefix: {@code systems=}, a list of {@link Deployment.Kind}s, for all tables if it has no
 * prefix; {@code rows=}, such as {@code GET:1,PUT:3x21}; {@code load=100000} (16000 if cold), the
 * milliseconds of load that warm up each system, earlier tables included; then {@code settle=1} and
 * {@code turns=9}, both in turns, with {@code time=1000} for each run; {@code
 * AGED_DEPLOYMENT.keys=100000}, for each prefix. etcd cannot be aged.
 *
 * <p>{@code FIRST_MINUTE} takes {@code systems=} in the same way, where {@code CACHED} is
 * Replistore with an AOT cache. It measures each of {@code FIRST_MINUTE.starts=3} new clusters for
 * {@code FIRST_MINUTE.time=60000}, and again after a restart.
 *
 * <p>{@code LOW_RATE} and {@code ROLLING_RESTART} take {@code systems=} in the same way, except
 * {@code CLIENT}, and with their prefix {@code turns=9}. Their ratios compare the first system with
 * the others. Further options: {@code LOW_RATE.warmUp=2000}, the number of back-to-back puts;
 * {@code LOW_RATE.rate=50}; {@code LOW_RATE.time=4000}; {@code LOW_RATE.tls=false,true}; {@code
 * ROLLING_RESTART.rate=20}, the puts/s of each caller.
 *
 * <p>The other tables also take only options with their prefix: {@code TTL_KEYS.keys=3000000},
 * {@code TTL_KEYS.rounds=5}, {@code TTL_EXPIRY.keys=3000000} and {@code TTL_EXPIRY.after=400000};
 * {@code FOOTPRINT.starts=5}, {@code FOOTPRINT.settle=35000} and {@code FOOTPRINT.time=15000};
 * {@code OPEN_LOOP.settle=6000} and {@code OPEN_LOOP.time=15000}; {@code REMOTE_STORE.settle=3000},
 * {@code REMOTE_STORE.time=1000}, {@code REMOTE_STORE.rounds=5} and {@code REMOTE_STORE.members=1}.
 *
 * <p>{@code -Dbench.baseline=} names a directory with the jars of an earlier release, which {@code
 * targets=} and {@code systems=} call {@code BASELINE}.
 *
 * <p>{@code -Dbench.virtual=true} runs clients on virtual threads.
 */
public final class Compare {
  private final Results results = new Results(Path.of("target", "compare"));
  private final Map<String, String> options;
  private final Comparison comparison;
  private final Deployments deployments;

  private Compare(Map<String, String> options, Comparison comparison, Deployments deployments) {
    this.options = options;
    this.comparison = comparison;
    this.deployments = deployments;
  }

  public static void main(String[] args) throws Exception {
    Map<String, String> options =
        Arrays.stream(args)
            .filter(word -> word.contains("="))
            .map(word -> word.split("=", 2))
            .collect(Collectors.toMap(word -> word[0], word -> word[1]));
    try (Comparison comparison = new Comparison();
        Deployments deployments = new Deployments()) {
      Compare compare = new Compare(options, comparison, deployments);
      for (String word : args) {
        if (!word.contains("=")) {
          long begin = System.nanoTime();
          compare.run(word);
          System.out.printf("%s took %.0f s%n", word, (System.nanoTime() - begin) / 1e9);
        }
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // also ends the child processes
    }
    System.exit(0); // third-party clients leave threads running
  }

  private void run(String word) throws Exception {
    if (Arrays.stream(Scenario.values()).map(Scenario::name).anyMatch(word::equals)) {
      deploy(Scenario.valueOf(word));
    } else {
      deployments.stopAll();
      runWithoutDeployments(word);
    }
  }

  private void runWithoutDeployments(String word) throws Exception {
    switch (word) {
      case "DOCS" -> Document.write(Path.of("../.."), results);
      case "ALL" -> {
        for (Table table : Table.values()) {
          measure(table);
        }
        run(FirstMinuteTable.NAME);
        for (Scenario scenario : Scenario.values()) {
          deploy(scenario);
        }
        run(LowRateTable.NAME);
        run(RollingRestartTable.NAME);
        run(TtlKeysTable.NAME);
        run(TtlExpiry.NAME);
        run(FootprintTable.NAME);
        run(OpenLoopTable.NAME);
        if (Target.ETCD.available()) {
          run(RemoteStoreTable.NAME);
        }
      }
      case FirstMinuteTable.NAME -> {
        comparison.select(List.of());
        List<Deployment.Kind> kinds = systems(word, "EMBEDDED,CACHED,BASELINE,ZOOKEEPER,ETCD");
        long millis = own(word, "time", 60_000);
        long starts = own(word, "starts", 3);
        save(word, FirstMinuteTable.measure(kinds, deployments.link(), millis, starts));
      }
      case LowRateTable.NAME -> {
        comparison.select(List.of());
        List<Boolean> tls =
            Arrays.stream(options.getOrDefault(word + ".tls", "false,true").split(",", -1))
                .map(Boolean::valueOf)
                .toList();
        LowRateTable table =
            new LowRateTable(
                own(word, "warmUp", 2_000),
                own(word, "rate", 50),
                own(word, "turns", 9),
                own(word, "time", 4_000));
        save(word, table.measure(systemsExceptClient(word), tls, deployments.link()));
      }
      case RollingRestartTable.NAME -> {
        comparison.select(List.of());
        RollingRestartTable table =
            new RollingRestartTable(own(word, "turns", 9), own(word, "rate", 20));
        save(word, table.measure(systemsExceptClient(word)));
      }
      case FootprintTable.NAME -> {
        comparison.select(List.of());
        long settle = own(word, "settle", 35_000);
        save(
            word,
            FootprintTable.measure(own(word, "starts", 5), settle, own(word, "time", 15_000)));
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
      default -> measure(Table.valueOf(word));
    }
  }

  private void deploy(Scenario scenario) throws Exception {
    comparison.select(List.of());
    String name = scenario.name();
    String rows = options.get(name + ".rows");
    DeploymentTable table =
        new DeploymentTable(
            scenario,
            rows == null
                ? scenario.rows()
                : Arrays.stream(rows.split(",", -1)).map(scenario::row).toList(),
            own(name, "load", scenario == Scenario.COLD_DEPLOYMENT ? 16_000 : 100_000),
            own(name, "keys", 100_000),
            own(name, "settle", 1),
            own(name, "turns", 9),
            own(name, "time", 1_000));
    List<Deployment.Kind> kinds = new ArrayList<>(systems(name));
    if (scenario == Scenario.AGED_DEPLOYMENT) {
      kinds.remove(Deployment.Kind.ETCD);
    }
    save(name, table.measure(deployments, kinds));
  }

  private List<Deployment.Kind> systems(String table) {
    return systems(table, "EMBEDDED,BASELINE,ZOOKEEPER,ETCD,CLIENT");
  }

  private List<Deployment.Kind> systems(String table, String otherwise) {
    String all = options.getOrDefault("systems", otherwise);
    return Arrays.stream(options.getOrDefault(table + ".systems", all).split(",", -1))
        .map(Deployment.Kind::valueOf)
        .filter(Deployment.Kind::isAvailable)
        .toList();
  }

  private List<Deployment.Kind> systemsExceptClient(String table) {
    return systems(table).stream().filter(kind -> kind != Deployment.Kind.CLIENT).toList();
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
