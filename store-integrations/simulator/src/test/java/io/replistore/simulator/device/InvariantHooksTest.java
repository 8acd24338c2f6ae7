package io.replistore.simulator.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.worker.Campaign;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@NeedsProcesses
class InvariantHooksTest {
  @Simulated(seeds = 1)
  void removal_excusesAStop_onlyOnceItIsCommitted(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    cluster.member("c").kill();
    simulation.sleep(Duration.ofSeconds(5));
    Membership membership = cluster.member("a").store().cluster().membership();

    assertThatThrownBy(() -> membership.remove(MemberId.of("b")))
        .isInstanceOf(QuorumAtRiskException.class);
    membership.remove(MemberId.of("c"));

    assertThat(World.current().removals()).containsExactly("c");
  }

  @Test
  void illegalEvent_failsTheSeed() {
    String id =
        "[engine:junit-jupiter]/[class:%s]/[method:fire()]".formatted(IllegalEvent.class.getName());
    Campaign campaign = new Campaign(new Campaign.Test(id, IllegalEvent.class, "fire", 1, 1));

    assertThatThrownBy(campaign::run)
        .hasMessageContaining("fires the illegal event SETTLE in the state OPENING");
  }
}
