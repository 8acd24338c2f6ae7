package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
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
  void slowPlainPuts_stretchNoTtl(Simulation simulation) {
    assertExpiryAfterSlowPuts(simulation, 1, o -> o, leader -> {});
  }

  @Test
  void slowPutsWithATtl_stretchNoTtl(Simulation simulation) {
    assertExpiryAfterSlowPuts(simulation, 1, o -> o.ttl(TTL), leader -> {});
  }

  @Test
  void slowOverlappingPutsAndThenAFailover_stretchNoTtl(Simulation simulation) {
    assertExpiryAfterSlowPuts(simulation, 3, o -> o.ttl(TTL), SimulatedMember::stop);
  }

  @Test
  void slowPutsAndThenAPause_stretchNoTtl(Simulation simulation) {
    assertExpiryAfterSlowPuts(
        simulation,
        2,
        o -> o.ttl(TTL),
        leader -> {
          leader.pause();
          pass(2_000);
          leader.resume();
        });
  }

  /** Commits take 1.2 s for 20 s. Every key with a TTL must expire at most 3 s late. */
  private static void assertExpiryAfterSlowPuts(
      Simulation simulation,
      int writers,
      UnaryOperator<PutOptions> options,
      Consumer<SimulatedMember> fault) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(config -> config.electionTimeout(Duration.ofSeconds(4))));
    cluster.awaitHealthy();
    pass(5_000);
    SimulatedMember leader = cluster.leader();
    Map<String, Duration> due = new ConcurrentSkipListMap<>();
    leader.call(() -> leader.store().kv().put("/before", "", o -> o.ttl(TTL)));
    due.put("/before", simulation.elapsed().plus(TTL));
    Duration slow = Duration.ofMillis(1_200);
    for (SimulatedMember other : cluster.members()) {
      if (other != leader) {
        simulation.network().delay(other, leader, slow, slow);
      }
    }
    boolean hasTtl = options.apply(PutOptions.DEFAULT).ttl().isPresent();
    for (int i = 0; i < 15 * writers; i++) {
      String key = "/during/" + i;
      var _ =
          leader.call(() ->
              leader
                  .store()
                  .async()
                  .kv()
                  .put(Bytes.utf8(key), Bytes.empty(), options)
                  .thenRun(() -> {
                    if (hasTtl) {
                      due.put(key, simulation.elapsed().plus(TTL));
                    }
                  }));
      pass(1_300 / writers);
    }
    simulation.network().heal();
    pass(3_000);
    assertThat(due).hasSize(hasTtl ? 1 + 15 * writers : 1);

    fault.accept(leader);

    SimulatedMember next = cluster.leader();
    next.call(Executors.callable(() -> assertEachExpires(next.store(), due)));
  }

  private static void assertEachExpires(ReplicatedStore store, Map<String, Duration> due) {
    for (; !due.isEmpty(); pass(50)) {
      for (String key : due.keySet()) {
        boolean exists = store.kv().get(key, o -> o.serializable()).exists();
        long lateMillis = Simulation.current().elapsed().minus(due.get(key)).toMillis();
        assertThat(lateMillis).as(key).isLessThan(3_000);
        if (!exists) {
          assertThat(lateMillis).as(key).isNotNegative();
          due.remove(key);
        }
      }
    }
  }

  @Test
  void touch_behindAMassExpiry_agreesWithKeepAlive(Simulation simulation) {
    StoreLimits limits = StoreLimits.builder().leasesPerExpiryMax(1).build();
    SimulatedCluster cluster = simulation.cluster(o -> o.config(config -> config.limits(limits)));
    cluster.awaitHealthy();
    pass(1_000);
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> followers = cluster.members().stream().filter(m -> m != leader).toList();
    Duration slow = Duration.ofMillis(50);
    followers.forEach(other -> simulation.network().delay(other, leader, slow, slow));
    SimulatedMember follower = followers.get(0);
    follower.call(Executors.callable(() -> touchBehindABacklog(follower.store())));
  }

  private static void touchBehindABacklog(ReplicatedStore store) {
    Op[] puts = new Op[120];
    Arrays.setAll(puts, i -> Op.put("/" + i, "", o -> o.ttl(Duration.ofSeconds(2))));
    store.txn().then(puts).commit();
    store.kv().put("/fresh", "", o -> o.ttl(TTL));
    pass(3_000);
    LeaseId lease = store.kv().get("/119").keyValue().lease();

    assertThatThrownBy(() -> store.leases().keepAlive(lease))
        .isInstanceOf(LeaseNotFoundException.class);
    assertThatThrownBy(() -> store.kv().touch(Bytes.utf8("/118"), o -> o.ttl(TTL)))
        .isInstanceOf(KeyNotFoundException.class);
    assertThatThrownBy(
            () -> store.txn().then(Op.touch(Bytes.utf8("/117"), o -> o.ttl(TTL))).commit())
        .isInstanceOf(KeyNotFoundException.class);
    assertThatThrownBy(() -> store.kv().touch("/115", o -> o))
        .isInstanceOf(KeyNotFoundException.class);
    store.kv().touch(Bytes.utf8("/fresh"), o -> o.ttl(TTL));
    assertThat(store.kv().get("/116").exists()).as("the backlog remains").isTrue();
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
}
