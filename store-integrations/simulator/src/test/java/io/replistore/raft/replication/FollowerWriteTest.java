package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.kv.KeyValueStore;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

class FollowerWriteTest {
  private static final Duration DELAY = Duration.ofMillis(30);

  /** The other follower completes the quorum, and the leader's response has the commit index. */
  @Simulated(seeds = 1)
  void put_onADistantFollower_takesOneRoundTrip(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(1))));
    SimulatedMember leader = cluster.leader();
    SimulatedMember follower =
        cluster.members().stream().filter(m -> m != leader).findAny().orElseThrow();
    simulation.network().delay(leader, follower, DELAY, DELAY);
    simulation.network().delay(follower, leader, DELAY, DELAY);
    KeyValueStore kv = follower.store().kv();

    List<Duration> latencies =
        Stream.generate(
                () -> {
                  Duration start = simulation.elapsed();
                  kv.put("k", "v");
                  return simulation.elapsed().minus(start);
                })
            .limit(9)
            .sorted()
            .toList();

    assertThat(latencies.get(4)).isBetween(DELAY.multipliedBy(2), DELAY.multipliedBy(3));
  }
}
