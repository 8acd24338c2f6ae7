package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Two of three voters lose their volumes, and the return of one volume restores the quorum. */
@Simulated(seeds = 1)
@NeedsProcesses
class ReturnedVolumeTest {
  /** Long enough for a leader without a quorum to run a round of its control loop. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(5);

  @Test
  void volumeReturns_leaderSawTheEmptyMemberBeforeItSteppedDown_clusterRecovers(
      Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(config -> config.electionTimeout(ELECTION_TIMEOUT)));
    SimulatedMember a = cluster.member("a");
    SimulatedMember b = cluster.member("b");
    SimulatedMember c = cluster.member("c");
    c.store().cluster().transferLeadership(MemberId.of("c"));
    c.store().kv().put("k", "acknowledged");
    a.stop();
    a.disk().takeSnapshot();
    a.disk().lose();
    simulation.sleep(ELECTION_TIMEOUT); // until the leader counts a as unresponsive
    b.stop();
    b.disk().lose();
    a.restart();
    b.restart();
    await().atMost(Duration.ofMinutes(1)).until(() -> c.store().status().role() != Role.LEADER);

    a.stop();
    a.disk().rollBack();
    a.restart();

    cluster.awaitHealthy();
    assertThat(b.store().kv().get("k").utf8()).isEqualTo("acknowledged");
  }
}
