package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@Simulated(seeds = 1)
@NeedsProcesses
class CombinedWritesTimeoutTest {
  @Test
  void countDown_behindAnotherCallerInAnOutage_takesOneRequestTimeout(Simulation simulation) {
    Duration timeout = Duration.ofSeconds(5);
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.requestTimeout(timeout)));
    cluster.awaitHealthy();
    SimulatedMember member = cluster.leader();
    member.call(() -> member.store().coordination().latch("l").trySetCount(5));
    simulation.network().isolate(member);
    Runnable countDown = () -> member.store().coordination().latch("l").countDown();
    member.call(() -> {
      new Thread(() -> assertThat(catchThrowable(countDown::run)).isNotNull()).start();
      return true;
    });
    simulation.sleep(Duration.ofSeconds(1));
    Duration begun = simulation.elapsed();

    Throwable failure = member.call(() -> catchThrowable(countDown::run));

    assertThat(failure).isInstanceOf(UnavailableException.class);
    assertThat(simulation.elapsed().minus(begun)).isLessThan(timeout.plusSeconds(1));
  }
}
