package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The transfer takes longer than the replication watchdog waits for a member's progress. */
@Simulated(seeds = 1)
@NeedsProcesses
class LongSnapshotTransferTest {
  private static final int MIB = 1 << 20;

  @Test
  void transfer_someHeartbeatsTimeOut_isNotRestarted(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember leader = cluster.leader();
    ReplicatedStore store = leader.store();
    Random random = new Random(1);
    byte[] value = new byte[MIB];
    for (int i = 0; i < 20; i++) {
      random.nextBytes(value);
      store.kv().put(Bytes.utf8("k" + i), Bytes.of(value));
    }
    SimulatedMember learner = cluster.join("d", config -> config.snapshotBytesPerSecond(MIB));
    var _ = store.cluster().membership().addLearner(MemberId.of("d"), learner.address());

    for (int i = 0; i < 5; i++) {
      simulation.sleep(Duration.ofSeconds(7));
      simulation.network().delay(learner, leader, Duration.ofMillis(500), Duration.ofMillis(500));
      simulation.sleep(Duration.ofSeconds(1));
      simulation.network().heal();
    }

    assertThat(learner.store().status().revision()).isEqualTo(store.status().revision());
    assertThat(learner.store().monitoring().puts()).as("puts replayed from the log").isZero();
  }
}
