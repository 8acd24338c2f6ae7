package io.replistore.simulator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.internal.io.jraft.node.InlineAppend;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Simulated(seeds = 1)
@NeedsProcesses
class SimulatedClusterTest {
  private static void put(SimulatedMember member, String value) {
    member.call(() -> member.store().kv().put("k", value));
  }

  @Test
  void heal_afterHeavyLoss_endsStalledConnectionAttempts(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember leader = cluster.leader();
    cluster.members().stream()
        .filter(member -> !member.equals(leader))
        .forEach(member -> simulation.network().drop(leader, member, 0.99));
    simulation.sleep(Duration.ofSeconds(20));

    cluster.heal();
    Duration healed = simulation.elapsed();
    cluster.awaitHealthy();

    assertThat(simulation.elapsed().minus(healed)).isLessThan(Duration.ofSeconds(20));
  }

  @Test
  void isolate_leader_othersElectANewOne(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember old = cluster.leader();

    simulation.network().isolate(old);

    assertThatThrownBy(() -> put(old, "1")).isInstanceOf(StoreException.class);
    assertThat(cluster.leader()).isNotSameAs(old);
    put(cluster.leader(), "2");
    cluster.heal();
    cluster.awaitHealthy();
    assertThat(old.store().kv().get("k").utf8()).isEqualTo("2");
  }

  /** A stall shows where the network thread is. */
  @Test
  void put_isAppendedOnTheNetworkThread(Simulation simulation) {
    SimulatedMember leader = simulation.cluster().leader();
    leader.stallThreads(Duration.ofMillis(500));
    var _ = leader.call(() -> keepWriting(leader));

    await()
        .pollInterval(Duration.ofMillis(100))
        .until(() -> isInside("replistore-" + leader + "-network", InlineAppend.class));
  }

  private static Future<?> keepWriting(SimulatedMember member) {
    return Executors.newScheduledThreadPool(1)
        .scheduleWithFixedDelay(
            () -> member.store().async().kv().put("k", "v"), 0, 20, MILLISECONDS);
  }

  private static boolean isInside(String thread, Class<?> type) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(entry -> entry.getKey().getName().equals(thread))
        .flatMap(entry -> Stream.of(entry.getValue()))
        .anyMatch(frame -> frame.getClassName().equals(type.getName()));
  }

  @Test
  void kill_duringSlowSyncs_tearsOnlyWritesThatWereNotAcknowledged(Simulation simulation) {
    AtomicInteger acknowledged = new AtomicInteger();
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.size(1)
                .application(store -> {
                  while (true) {
                    store.kv().put("/" + acknowledged.get(), "x".repeat(100));
                    acknowledged.incrementAndGet();
                    Thread.sleep(5);
                  }
                }));
    SimulatedMember only = cluster.member("a");

    for (int i = 0; i < 6; i++) {
      only.disk().slowDown(Duration.ofMillis(500));
      simulation.sleep(Duration.ofSeconds(1));
      only.kill();
      cluster.heal();
      cluster.awaitHealthy();
    }

    for (int i = acknowledged.get() - 1; i >= 0; i--) {
      assertThat(only.store().kv().get("/" + i).exists()).isTrue();
    }
    assertThat(simulation.world().timeline().lines()).anyMatch(line -> line.contains("tears"));
  }

  @Test
  void heal_storeStoppedOnAFullDisk_restartsIt(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember full = cluster.leader();
    full.disk().fill();

    assertThatThrownBy(() -> put(full, "1")).isInstanceOf(StoreException.class);
    cluster.heal();
    cluster.awaitHealthy();

    put(full, "2");
  }

  @Test
  void awaitHealthy_faultRemains_namesTheMember(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    simulation.network().partition(List.of(cluster.member("b")));

    assertThatThrownBy(cluster::awaitHealthy)
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("not all members serve after 60 s: b ");
  }
}
