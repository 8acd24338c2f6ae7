package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Revision;
import io.replistore.api.error.UnavailableException;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

class FollowerReadTest {
  private static final Duration DELAY = Duration.ofMillis(30);

  private static SimulatedCluster cluster(Simulation simulation, int voters) {
    SimulatedCluster cluster =
        simulation.cluster(
            o -> o.size(voters).config(c -> c.electionTimeout(Duration.ofSeconds(1))));
    cluster.awaitHealthy();
    return cluster;
  }

  private static List<SimulatedMember> followers(SimulatedCluster cluster) {
    SimulatedMember leader = cluster.leader();
    return cluster.members().stream().filter(member -> member != leader).toList();
  }

  /** The reader is the more distant follower, so no heartbeat has the write's commit index yet. */
  @Simulated(seeds = 1)
  void get_rightAfterAWrite_takesOneRoundTrip(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation, 3);
    SimulatedMember leader = cluster.leader();
    SimulatedMember reader = followers(cluster).get(0);
    Duration roundTrip = DELAY.multipliedBy(3);
    simulation.network().delay(followers(cluster).get(1), leader, DELAY, DELAY);
    simulation.network().delay(reader, leader, roundTrip, roundTrip);

    List<Duration> latencies =
        Stream.generate(
                () -> {
                  Revision written = leader.store().kv().put("k", "v").revision();
                  Duration start = simulation.elapsed();
                  assertThat(reader.store().kv().get("k").revision()).isEqualTo(written);
                  return simulation.elapsed().minus(start);
                })
            .limit(9)
            .sorted()
            .toList();

    assertThat(latencies.get(4)).isBetween(roundTrip, roundTrip.plus(DELAY.dividedBy(2)));
  }

  @Simulated(seeds = 1)
  void get_twoOfFiveVoters_fails(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation, 5);
    SimulatedMember reader = followers(cluster).get(0);

    simulation.network().partition(List.of(cluster.leader(), reader));

    assertThatThrownBy(() -> reader.store().kv().get("k")).isInstanceOf(UnavailableException.class);
  }
}
