package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Scripted forms of the failures that the membership, backup and repair campaigns have found. */
@Simulated(seeds = 1)
class OperationsRegressionTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void snapshot_leaderWasAddedWhileTheFollowerWasDown_catchesUp(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.size(4).config(c -> c.snapshotEntries(10)));
    cluster.member("d").stop();
    ReplicatedStore store = cluster.leader().store();
    SimulatedMember added = cluster.join("e", config -> config);
    store.cluster().membership().add(MemberId.of("e"), added.address(), TIMEOUT);
    store.cluster().transferLeadership(MemberId.of("e"));
    for (int i = 0; i < 50; i++) {
      store.kv().put("k", "" + i);
      simulation.sleep(Duration.ofMillis(50));
    }

    cluster.awaitHealthy();

    assertThat(cluster.leader()).isSameAs(added);
    assertThat(cluster.member("d").store().kv().get("k").utf8()).isEqualTo("49");
  }

  @Test
  void add_thirdVoterReplacesAForgottenPeer_endsTheAlarm(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember b = cluster.member("b");
    b.store().cluster().membership().forget(MemberId.of("a"));
    cluster.retire(cluster.member("a"));
    assertThat(b.store().cluster().membership().list()).hasSize(2);
    b.stop();
    cluster.awaitHealthy();
    assertThat(b.store().status().alarms()).containsExactly(Alarm.PEERS_MISSING);
    SimulatedMember d = cluster.join("d", config -> config);

    b.store().cluster().membership().add(MemberId.of("d"), d.address(), TIMEOUT);

    simulation.sleep(Duration.ofSeconds(1));
    assertThat(b.store().status().alarms()).isEmpty();
  }
}
