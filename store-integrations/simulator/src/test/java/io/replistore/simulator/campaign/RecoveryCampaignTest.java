package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members recover from any fault, with a light load and without one. Snapshots are so frequent that
 * a member which has missed a second of writes needs one.
 */
@Tag("slow")
@Simulated(seeds = 2)
class RecoveryCampaignTest {
  private static final Duration BUSY = Duration.ofSeconds(12);
  private static final Duration IDLE = Duration.ofSeconds(4);
  private static final int BURST = 20;

  private boolean isIdle;
  private int pauseMillisMax;

  @Test
  void severalVoters(Simulation simulation) {
    run(simulation, simulation.random().nextInt(4) == 0 ? 5 : 3, 0, Fault.values());
  }

  @Test
  void oneVoterAndALearner(Simulation simulation) {
    run(simulation, 1, 1, Fault.values());
  }

  /** Few kinds, so that appends, votes and snapshots often meet a disk fault. */
  @Test
  void diskFaults(Simulation simulation) {
    Fault[] others = {Fault.SLOW_READS, Fault.PARTITION, Fault.STALL, Fault.LOSS};
    run(simulation, 3, 0, Fault.FAILING_SYNC, others[simulation.random().nextInt(others.length)]);
  }

  private void run(Simulation simulation, int voters, int learners, Fault... kinds) {
    simulation.checkInvariants();
    // Under a sparse load, a request that is sent again often has nothing new in it.
    pauseMillisMax = simulation.random().nextBoolean() ? 1_000 : 5_000;
    WriteLedger ledger = new WriteLedger(simulation);
    int entries =
        simulation.random().nextInt(3) == 0 ? 100_000 : 2 + simulation.random().nextInt(8);
    SimulatedCluster cluster =
        simulation.cluster(
            o ->
                o.size(voters)
                    .config(config -> config.voters(voters).snapshotEntries(entries))
                    .application(store -> work(simulation, ledger, store)));
    for (int i = 0; i < learners; i++) {
      var unused = cluster.join("learner" + i, config -> config);
    }
    cluster.awaitHealthy();

    cluster.injectFaults(BUSY, kinds);
    // The next write often repairs a member that is stuck, and so would hide that.
    isIdle = true;
    simulation.note("the load ends");
    cluster.injectFaults(IDLE, kinds);
    // A connection that a fault has stalled is only replaced after 1 s of silence and a 5 s ping.
    simulation.sleep(Duration.ofSeconds(7));

    for (SimulatedMember member : cluster.members()) {
      ledger.verify(member.store());
    }
  }

  private void work(Simulation simulation, WriteLedger ledger, ReplicatedStore store) {
    while (!isIdle) {
      try {
        if (simulation.random().nextInt(6) == 0) {
          burst(store);
        }
        if (simulation.random().nextInt(3) == 0) {
          read(ledger, store);
        } else {
          var unused = ledger.write(store);
        }
      } catch (StoreException e) {
        // A fault explains it.
      }
      simulation.sleep(Duration.ofMillis(simulation.random().nextInt(pauseMillisMax)));
    }
  }

  /** Fills pipelines, and leaves a partitioned leader with a long tail that is never committed. */
  private static void burst(ReplicatedStore store) {
    for (int i = 0; i < BURST; i++) {
      var unused = store.async().kv().put("burst", "");
    }
  }

  private static void read(WriteLedger ledger, ReplicatedStore store) {
    long newest =
        ledger.acknowledged().values().stream().mapToLong(Revision::value).max().orElse(0);
    assertThat(store.kv().get("?").revision().value())
        .as("the revision of a linearizable read")
        .isGreaterThanOrEqualTo(newest);
  }
}
