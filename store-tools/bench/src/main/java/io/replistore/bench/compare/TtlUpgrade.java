package io.replistore.bench.compare;

import static io.replistore.bench.compare.Deployment.Kind.BASELINE;
import static io.replistore.bench.compare.Deployment.Kind.EMBEDDED;

import io.replistore.bench.compare.TtlMember.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/**
 * Takes a cluster with many TTL keys from 0.4.0, the baseline, to this version, back, up again and
 * to format 5, with kills on the way. Fails if a key or a lease is lost, or if members differ.
 */
final class TtlUpgrade {
  static final String NAME = "TTL_UPGRADE";

  private static final long TTL_MILLIS = Duration.ofDays(1).toMillis();
  private static final int KEYS_PER_STEP = 1_000;

  private final TtlCluster cluster;
  private final StringBuilder table =
      new StringBuilder(
          "| after | keys and leases on each member | largest heap, MiB |\n|---|--:|--:|\n");
  private long keys;

  private TtlUpgrade(TtlCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns a table in Markdown. */
  static String measure(long keys) throws IOException, InterruptedException {
    try (TtlCluster cluster = new TtlCluster(BASELINE)) {
      return new TtlUpgrade(cluster).run(keys);
    }
  }

  private String run(long count) throws IOException, InterruptedException {
    Thread.sleep(3_000); // Until it has format 4, the keys of a transaction would share a lease.
    fill(0, count);
    check("loading");
    roll(EMBEDDED, "the upgrade");
    roll(BASELINE, "the rollback");
    roll(EMBEDDED, "the second upgrade");

    int leader = cluster.leader();
    cluster.on(leader, Request.FINALIZE);
    // A checkpoint moves 1,000 leases.
    long midway = cluster.on(leader, Request.APPLIED_INDEX) + keys / 2_000;
    while (cluster.on(leader, Request.APPLIED_INDEX) < midway) {
      Thread.sleep(10);
    }
    for (int member = 0; member < TtlCluster.SIZE; member++) {
      cluster.process(member).kill();
    }
    cluster.startAll(EMBEDDED);
    Thread.sleep(20_000);
    check("a kill of all members while the leases move to disk");
    return table.toString();
  }

  /** The first member leads the other release, and is then killed. */
  private void roll(Deployment.Kind release, String step) throws IOException, InterruptedException {
    for (int member = 0; member < TtlCluster.SIZE; member++) {
      cluster.process(member).close();
      restart(member, release);
      if (member == 0) {
        cluster.on(member, Request.LEAD);
        fill(member, KEYS_PER_STEP);
        cluster.process(member).kill();
        restart(member, release);
      }
    }
    check(step);
  }

  private void restart(int member, Deployment.Kind release) throws IOException {
    cluster.start(member, release);
    cluster.on(member, Request.PUT);
    fill(member, KEYS_PER_STEP);
  }

  private void fill(int member, long count) throws IOException {
    cluster.on(member, Request.FILL, "/seen/" + keys + "/", count, TTL_MILLIS);
    keys += count;
  }

  private void check(String step) throws IOException {
    require(step, "keys", cluster.onEach(Request.LEASED_KEYS, "/seen/"), keys);
    require(step, "leases", cluster.onEach(Request.LEASES), keys);
    LongSummaryStatistics hashes = cluster.onEach(Request.HASH, cluster.on(0, Request.PUT));
    require(step, "hash", hashes, hashes.getMax());
    table.append(
        String.format(
            Locale.ROOT,
            "| %s | %,d | %d |\n",
            step,
            keys,
            cluster.onEach(Request.HEAP).getMax() >> 20));
  }

  private static void require(
      String step, String what, LongSummaryStatistics found, long expected) {
    if (found.getMin() != expected || found.getMax() != expected) {
      throw new IllegalStateException(
          what + " after " + step + ": expected " + expected + ", found " + found);
    }
  }
}
