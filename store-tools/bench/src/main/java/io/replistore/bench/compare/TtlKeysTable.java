package io.replistore.bench.compare;

import io.replistore.bench.compare.TtlMember.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares a cluster whose keys have a TTL of a day with one that has the same keys without. */
final class TtlKeysTable {
  static final String NAME = "TTL_KEYS";

  private static final long IDLE_MILLIS = 30_000;
  private static final long MARKED_TTL_MILLIS = 5_000;

  private final TtlCluster plain;
  private final TtlCluster expiring;
  private final long rounds;

  /** The samples of each row, by cluster. */
  private final Map<String, Map<TtlCluster, List<Double>>> rows = new LinkedHashMap<>();

  private TtlKeysTable(TtlCluster plain, TtlCluster expiring, long rounds) {
    this.plain = plain;
    this.expiring = expiring;
    this.rounds = rounds;
  }

  /** Returns the table in Markdown. */
  static String measure(long keys, long rounds) throws IOException, InterruptedException {
    try (TtlCluster plain = new TtlCluster();
        TtlCluster expiring = new TtlCluster()) {
      return new TtlKeysTable(plain, expiring, rounds).run(keys);
    }
  }

  private String run(long keys) throws IOException, InterruptedException {
    fill(plain, keys, Duration.ZERO);
    fill(expiring, keys, Duration.ofDays(1));
    idle("");
    for (long round = 0; round < rounds; round++) {
      for (TtlCluster cluster : List.of(plain, expiring)) {
        reopen(cluster);
        failOver(cluster);
      }
      transferLeadership();
    }
    idle(" after restarts");

    return markdown();
  }

  private void fill(TtlCluster cluster, long keys, Duration ttl) throws IOException {
    long millis =
        cluster.on(follower(cluster.leader()), Request.FILL, "/seen/", keys, ttl.toMillis());
    add("loading, s", cluster, millis / 1e3);
  }

  private static int follower(int leader) {
    return (leader + 1) % TtlCluster.SIZE;
  }

  private void idle(String when) throws IOException, InterruptedException {
    for (TtlCluster cluster : List.of(plain, expiring)) {
      add(
          "largest heap after GC" + when + ", MiB",
          cluster,
          cluster.onEach(Request.HEAP).getMax() / 1024.0 / 1024);
    }
    Thread.sleep(IDLE_MILLIS); // for RocksDB's merges and the JIT compiler
    Idle[] begun = {Idle.of(plain), Idle.of(expiring)};
    Thread.sleep(IDLE_MILLIS);
    for (Idle before : begun) {
      Idle after = Idle.of(before.cluster);
      add(
          "idle CPU of all members" + when + ", % of a core",
          before.cluster,
          100 * (after.cpuMillis - before.cpuMillis) / IDLE_MILLIS);
      add(
          "idle log entries per second",
          before.cluster,
          1e3 * (after.index - before.index) / IDLE_MILLIS);
    }
  }

  private record Idle(TtlCluster cluster, double cpuMillis, long index) {
    static Idle of(TtlCluster cluster) throws IOException {
      return new Idle(cluster, cluster.cpuMillis(), cluster.on(0, Request.APPLIED_INDEX));
    }
  }

  private void reopen(TtlCluster cluster) throws IOException, InterruptedException {
    for (int member = 0; member < TtlCluster.SIZE; member++) {
      cluster.process(member).close();
    }
    long began = System.nanoTime();
    cluster.startAll();
    add("restart of all members to their first puts, s", cluster, secondsSince(began));
  }

  private void failOver(TtlCluster cluster) throws IOException, InterruptedException {
    int leader = cluster.leader();
    int survivor = follower(leader);
    if (cluster == expiring) {
      cluster.on(survivor, Request.MARK, MARKED_TTL_MILLIS);
    }
    pause();
    long began = System.nanoTime();
    cluster.process(leader).kill();
    cluster.on(survivor, Request.PUT);
    add("kill of the leader to the next put, s", cluster, secondsSince(began));
    if (cluster == expiring) {
      add(
          "delay of an expiry by that kill, s",
          cluster,
          cluster.on(survivor, Request.LATENESS) / 1e3);
    }
    cluster.start(leader);
    cluster.on(leader, Request.PUT);
  }

  private void transferLeadership() throws IOException, InterruptedException {
    int next = follower(expiring.leader());
    expiring.on(next, Request.MARK, MARKED_TTL_MILLIS);
    pause();
    expiring.on(next, Request.LEAD);
    add(
        "delay of an expiry by a leadership transfer, s",
        expiring,
        expiring.on(next, Request.LATENESS) / 1e3);
  }

  /** Ends shortly before a tick of the replicated clock, when a new leader forgets the most. */
  private static void pause() throws InterruptedException {
    Thread.sleep(2_900);
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private void add(String row, TtlCluster cluster, double sample) {
    System.out.printf("%s, %s: %.2f%n", cluster == plain ? "plain" : "TTL", row, sample);
    rows.computeIfAbsent(row, first -> new HashMap<>())
        .computeIfAbsent(cluster, first -> new ArrayList<>())
        .add(sample);
  }

  private String markdown() {
    StringBuilder text =
        new StringBuilder("| median (min to max) | without a TTL | with a TTL |\n|---|--:|--:|\n");
    rows.forEach((row, samples) ->
        text.append(
            "| %s | %s | %s |\n"
                .formatted(row, cell(samples.get(plain)), cell(samples.get(expiring)))));
    return text.toString();
  }

  private static String cell(@Nullable List<Double> samples) {
    if (samples == null) {
      return "";
    }
    double median = Medians.median(samples.stream().mapToDouble(sample -> sample));
    return samples.size() < 3
        ? String.format(Locale.ROOT, "%.2f", median)
        : String.format(
            Locale.ROOT,
            "%.2f (%.2f to %.2f)",
            median,
            Collections.min(samples),
            Collections.max(samples));
  }
}
