package io.replistore.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;

class SyncTrapTest {
  @Simulated(seeds = 1)
  void await_catchesARestartButNotTheAppendsOfABusyCluster(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SyncTrap trap = new SyncTrap(simulation);
    trap.observe(cluster.members());
    SimulatedMember leader = cluster.leader();
    simulation.process(
        "client",
        process -> {
          while (true) {
            leader.call(() -> leader.store().kv().put("k", "v"));
            Thread.sleep(50);
          }
        });
    simulation.sleep(Duration.ofSeconds(4));
    assertThat(trap.await(Duration.ofMillis(500))).isEmpty();

    SimulatedMember follower =
        cluster.members().stream().filter(member -> member != leader).findFirst().orElseThrow();
    Optional<SimulatedMember> caught = Optional.empty();
    for (int restarts = 0; restarts < 3 && caught.isEmpty(); restarts++) {
      follower.kill();
      follower.restart();
      caught = trap.await(Duration.ofSeconds(1));
    }

    assertThat(caught).contains(follower);
  }
}
