package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Scheduled compaction in a cluster whose members never live until their second check. */
@Simulated(seeds = 1)
class FrequentDeploymentsTest {
  @Test
  void keepFor_compacts(Simulation simulation) {
    Duration retention = Duration.ofMinutes(5); // checked every 30 s
    assertCompacts(simulation, AutoCompaction.keepFor(retention), retention.minusSeconds(20));
  }

  @Test
  void keepRevisions_compacts(Simulation simulation) {
    assertCompacts(simulation, AutoCompaction.keepRevisions(1), Duration.ofSeconds(20));
  }

  private static void assertCompacts(
      Simulation simulation, AutoCompaction rule, Duration firstUptime) {
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.autoCompaction(rule)));
    SimulatedMember any = cluster.members().get(0);
    Revision old = any.store().kv().put("key", "old").revision();
    any.store().kv().put("key", "new");
    simulation.sleep(firstUptime);
    assertThat(any.store().status().compactRevision()).isEmpty();

    for (int deployment = 0; deployment < 3; deployment++) {
      for (SimulatedMember member : cluster.members()) {
        member.stop();
        member.restart();
        cluster.awaitHealthy();
      }
      simulation.sleep(Duration.ofSeconds(15));
    }

    assertThat(any.store().status().compactRevision())
        .hasValueSatisfying(revision -> assertThat(revision).isGreaterThanOrEqualTo(old));
  }
}
