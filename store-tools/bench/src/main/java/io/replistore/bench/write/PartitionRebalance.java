package io.replistore.bench.write;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.Session;
import io.replistore.api.watch.Watcher;
import io.replistore.bench.write.PartitionLedger.Rebalance;
import io.replistore.raft.internal.RaftMember;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * How fast a partition group rebalances after a join, a graceful leave and a crash. Each
 * participant has its own session, on one of three members in this JVM. The one that crashes runs
 * on an additional learner, which is killed.
 *
 * <pre>PartitionRebalance [partitions [participants [joins and leaves [crashes]]]]</pre>
 */
public final class PartitionRebalance {
  private static final Duration CRASH_TTL = Duration.ofSeconds(3);

  private final ThreeMembers members;
  private final int count;
  private final PartitionLedger ledger;

  private PartitionRebalance(ThreeMembers members, int count) {
    this.members = members;
    this.count = count;
    ledger = new PartitionLedger(count);
  }

  /** Prints a line for each kind of change. {@code participants} includes the one that changes. */
  public static void main(String[] args) throws IOException, InterruptedException {
    int count = argument(args, 0, 4_096);
    int participants = argument(args, 1, 100);
    int rounds = argument(args, 2, 30);
    try (ThreeMembers members = new ThreeMembers()) {
      PartitionRebalance bench = new PartitionRebalance(members, count);
      bench.start(participants - 1);
      bench.joinAndLeave(rounds, new Series("warm-up join"), new Series("warm-up leave"));
      bench.joinAndLeave(rounds, new Series("join"), new Series("leave"));
      bench.crash(argument(args, 3, 3));
      System.out.printf(
          Locale.ROOT,
          "load average %.1f on %d CPUs%n",
          ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
          Runtime.getRuntime().availableProcessors());
    }
  }

  private static int argument(String[] args, int index, int otherwise) {
    return args.length > index ? Integer.parseInt(args[index]) : otherwise;
  }

  private Participation join(Session session, PartitionListener listener) {
    return session.partitions("bench", count).join("10.0.0.1:8080", listener);
  }

  /** These participants end with their stores. */
  private void start(int participants) throws InterruptedException {
    List<Session> sessions = new ArrayList<>();
    for (int i = 0; i < participants; i++) {
      sessions.add(members.store(i).coordination().openSession());
    }
    Series starts = new Series("start of all");
    long begin = System.nanoTime();
    sessions.forEach(session -> join(session, ledger.add()));
    starts.add(begin, ledger.awaitBalance());
    starts.print();
  }

  private void joinAndLeave(int rounds, Series joins, Series leaves) throws InterruptedException {
    List<Long> putNanos = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      try (Session session = members.store(i).coordination().openSession()) {
        PartitionListener listener = ledger.add();
        long joinedAt = System.nanoTime();
        Participation participation = join(session, listener);
        joins.add(joinedAt, ledger.awaitBalance());

        ledger.remove(listener);
        long leftAt = System.nanoTime();
        participation.close();
        leaves.add(leftAt, ledger.awaitBalance());
      }
      long putAt = System.nanoTime();
      members.store(i).kv().put("baseline", "a hand-over is two writes");
      putNanos.add(System.nanoTime() - putAt);
    }
    joins.print();
    leaves.print();
    System.out.println("  one put, for comparison, ms: " + Series.summary(putNanos, 1e6));
  }

  private void crash(int rounds) throws IOException, InterruptedException {
    Series sinceCrash = new Series("crash, TTL " + CRASH_TTL.toSeconds() + " s");
    Series sinceExpiry = new Series("  since the expiry");
    for (int i = 0; i < rounds; i++) {
      RaftMember learner = members.addLearner("learner" + i);
      PartitionListener listener = ledger.add();
      join(learner.store().coordination().openSession(o -> o.ttl(CRASH_TTL)), listener);
      ledger.awaitBalance();

      CompletableFuture<Long> expiredAt = new CompletableFuture<>();
      try (Watcher watcher = watchExpiry(members.leader(), expiredAt)) {
        ledger.remove(listener);
        long killedAt = System.nanoTime();
        learner.kill();
        Rebalance rebalance = ledger.awaitBalance();
        sinceCrash.add(killedAt, rebalance);
        sinceExpiry.add(expiredAt.join(), rebalance);
      }
    }
    sinceCrash.print();
    sinceExpiry.print();
  }

  private static Watcher watchExpiry(ReplicatedStore store, CompletableFuture<Long> expiredAt) {
    return store
        .watch()
        .prefix(
            "/coordination/partitions/bench/members/",
            o -> o.withoutPuts(),
            signal -> signal.events().forEach(deletion -> expiredAt.complete(System.nanoTime())));
  }

  /** The measurements of one kind of change. */
  private static final class Series {
    private final String name;
    private final List<Long> balanceNanos = new ArrayList<>();
    private final List<Long> moves = new ArrayList<>();
    private final List<Long> unownedNanos = new ArrayList<>();

    Series(String name) {
      this.name = name;
    }

    void add(long begin, Rebalance rebalance) {
      balanceNanos.add(rebalance.balancedAt() - begin);
      moves.add((long) rebalance.moves());
      unownedNanos.addAll(rebalance.unownedNanos());
    }

    void print() {
      System.out.printf(
          "%-18s  balanced, ms: %s  moves: %s  unowned, ms: %s%n",
          name, summary(balanceNanos, 1e6), summary(moves, 1), summary(unownedNanos, 1e6));
    }

    private static String summary(List<Long> values, double unit) {
      long[] sorted = values.stream().mapToLong(value -> value).sorted().toArray();
      return sorted.length == 0
          ? "-"
          : String.format(
              Locale.ROOT,
              "p50 %5.0f max %5.0f",
              sorted[sorted.length / 2] / unit,
              sorted[sorted.length - 1] / unit);
    }
  }
}
