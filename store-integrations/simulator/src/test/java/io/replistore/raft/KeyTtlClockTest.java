package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.PreviousRelease;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the keys with a TTL expire in a cluster, and what they cost until then. */
@Simulated(seeds = 1)
@NeedsProcesses
class KeyTtlClockTest {
  private static final Duration TTL = Duration.ofSeconds(30);

  @TempDir Path root;

  private static void pass(long millis) {
    Simulation.current().sleep(Duration.ofMillis(millis));
  }

  private TcpCluster open() {
    TcpCluster cluster = TcpCluster.open(root, 3);
    cluster.any().kv().put("plain", "");
    pass(1_000);
    return cluster;
  }

  /** Puts one key with a TTL and one as etcd's clients do. Returns when they are due. */
  private static Duration putBoth(ReplicatedStore store) {
    Duration due = Simulation.current().elapsed().plus(TTL);
    store.kv().put("/a", "", o -> o.ttl(TTL));
    LeaseId lease = store.leases().grant(TTL).id();
    store.kv().put("/b", "", o -> o.lease(lease));
    pass(12_900);
    return due;
  }

  private static void assertBothExpire(ReplicatedStore store, Duration earliest, Duration latest) {
    pass(earliest.minus(Simulation.current().elapsed()).toMillis() - 50);
    assertThat(store.kv().range(KeyRange.prefix("/")).count()).isEqualTo(2);
    pass(latest.minus(earliest).toMillis());
    assertThat(store.kv().range(KeyRange.prefix("/")).count()).isZero();
  }

  private static long entriesWithin(ReplicatedStore store, int seconds) {
    long before = store.status().appliedIndex();
    pass(seconds * 1_000L);
    return store.status().appliedIndex() - before;
  }

  @Test
  void leaderStopsGracefully_delaysExpiryByAtMost2Seconds() {
    try (TcpCluster cluster = open()) {
      ReplicatedStore follower = cluster.get(cluster.follower());
      Duration due = putBoth(follower);

      cluster.stop(cluster.leader());

      assertBothExpire(follower, due, due.plusSeconds(2));
    }
  }

  @Test
  void leaderCrashes_delaysExpiryByAtMost10Seconds(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    cluster.awaitHealthy();
    pass(1_000);
    SimulatedMember leader = cluster.leader();
    Duration due = leader.call(() -> putBoth(leader.store()));

    leader.kill();

    SimulatedMember next = cluster.leader();
    next.call(Executors.callable(() -> assertBothExpire(next.store(), due, due.plusSeconds(10))));
  }

  @Test
  void slowCommitAndThenAFailover_doNotShortenTheTtl(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(config -> config.electionTimeout(Duration.ofSeconds(3))));
    cluster.awaitHealthy();
    pass(1_000);
    SimulatedMember leader = cluster.leader();
    Duration slow = Duration.ofMillis(2_500);
    for (SimulatedMember other : cluster.members()) {
      if (other != leader) {
        simulation.network().delay(leader, other, slow, slow);
      }
    }
    leader.call(() -> leader.store().kv().put("/a", "", o -> o.ttl(TTL)));
    Duration due = simulation.elapsed().plus(TTL);
    simulation.network().heal();
    pass(10_000);
    // Writes the time, so that the next leader forgets none.
    leader.call(() -> leader.store().kv().put("/b", "", o -> o.ttl(TTL.minusSeconds(10))));

    leader.stop();

    SimulatedMember next = cluster.leader();
    next.call(Executors.callable(() -> assertBothExpire(next.store(), due, due.plusSeconds(2))));
  }

  @Test
  void timeWithoutALeader_doesNotCount() {
    try (TcpCluster cluster = open()) {
      Duration due = putBoth(cluster.any());

      cluster.names().forEach(cluster::stop);
      pass(100_000);
      cluster.startAll();

      assertBothExpire(cluster.any(), due.plusSeconds(100), due.plusSeconds(110));
    }
  }

  @Test
  void idle_withOnlySessions_writesNothing() {
    try (TcpCluster cluster = open();
        Session session = cluster.any().coordination().openSession()) {
      cluster.any().kv().put("k", "", o -> o.ttl(Duration.ofSeconds(2)));
      pass(3_000);

      assertThat(entriesWithin(cluster.any(), 40)).isZero();
      assertThat(session.isAlive()).isTrue();
    }
  }

  @Test
  void upgrade_keepsTheAgeOfKeys_andEndsTheirCheckpoints() {
    try (TcpCluster cluster = new TcpCluster(root, 3, o -> o)) {
      cluster.names().forEach(name -> PreviousRelease.create(cluster.directory(name), name));
      cluster.startAll();
      ReplicatedStore store = cluster.get(cluster.follower());
      pass(10_000);
      store.kv().put("lasting", "", o -> o.ttl(Duration.ofDays(1)));
      Duration due = putBoth(store);
      assertThat(store.cluster().rollbackWindow().orElseThrow().describe())
          .contains("keys with a TTL");

      store.cluster().finalizeUpgrade();
      pass(3_000);
      cluster.stop(cluster.leader());
      pass(500);

      assertThat(entriesWithin(store, 10)).as("one tick per second").isBetween(9L, 11L);
      assertBothExpire(store, due, due.plusSeconds(2));
    }
  }
}
