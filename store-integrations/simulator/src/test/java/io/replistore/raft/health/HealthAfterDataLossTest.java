package io.replistore.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A script that replaces one voter after another, and waits for isHealthy() in between. */
@Simulated(seeds = 2)
@NeedsProcesses
class HealthAfterDataLossTest {
  private Simulation simulation;
  private SimulatedCluster cluster;
  private Revision written;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    cluster = simulation.cluster(o -> o.size(3));
    SimulatedMember leader = cluster.leader();
    written = leader.call(() -> leader.store().kv().put("k", "v").revision());
    simulation.sleep(Duration.ofSeconds(15)); // An idle leader polls least often.
  }

  private SimulatedMember follower(int index) {
    SimulatedMember leader = cluster.leader();
    return cluster.members().stream().filter(member -> member != leader).toList().get(index);
  }

  private void replace(SimulatedMember voter, SimulatedMember asked) {
    voter.kill();
    voter.disk().lose();
    voter.disk().slowDown(Duration.ofMillis(50));
    voter.restart();
    Duration deadline = simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    ClusterHealth health;
    do {
      assertThat(simulation.elapsed()).isLessThan(deadline);
      simulation.sleep(Duration.ofMillis(10));
      health = asked.call(() -> asked.store().cluster().health());
    } while (!health.isHealthy());

    assertThat(health.members()).hasSize(3).allMatch(one -> one.member().voter());
    assertThat(voter.call(() -> voter.store().status().revision())).isEqualTo(written);
    assertSurvivesLossOf(asked, voter);
  }

  private void assertSurvivesLossOf(SimulatedMember next, SimulatedMember survivor) {
    cluster.retire(next);
    cluster.awaitHealthy();
    assertThat(survivor.call(() -> survivor.store().kv().get("k").find())).isPresent();
  }

  @Test
  void askingTheLeader_waitsForTheDataAndTheVote() {
    replace(follower(0), cluster.leader());
  }

  @Test
  void askingAFollower_waitsForTheDataAndTheVote() {
    replace(follower(0), follower(1));
  }

  @Test
  void replacingTheLeader_waitsForTheDataAndTheVote() {
    replace(cluster.leader(), follower(0));
  }

  @Test
  void awaitHealthy_waitsForTheDataAndTheVote() {
    SimulatedMember voter = follower(0);
    voter.kill();
    voter.disk().lose();
    cluster.awaitHealthy();
    SimulatedMember leader = cluster.leader();
    assertThat(leader.call(() -> leader.store().cluster().health().isHealthy())).isTrue();
    assertSurvivesLossOf(leader, voter);
  }
}
