package io.replistore.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;

/** What operators see of a member that keeps crashing, is restarted, or is partitioned. */
@NeedsProcesses
class MemberDownTest {
  private static List<String> problems(SimulatedMember member) {
    return member.call(() -> member.store().coordination().admin().problems()).stream()
        .map(problem -> problem.code() + ":" + problem.severity())
        .toList();
  }

  private static String state(SimulatedMember member) {
    return member.call(() -> member.store().cluster().localHealth().state());
  }

  private static List<SimulatedMember> followers(SimulatedCluster cluster) {
    SimulatedMember leader = cluster.leader();
    return cluster.members().stream().filter(one -> !one.equals(leader)).toList();
  }

  @Simulated(seeds = 1, minutesMax = 20)
  void crashLoop_isAWarningAfterFiveMinutes_untilTheMemberHasRecovered(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember crashing = followers(cluster).get(0);
    SimulatedMember observer = followers(cluster).get(1);
    cluster.awaitHealthy();

    for (int minute = 1; minute <= 6; minute++) {
      crashing.kill();
      simulation.sleep(Duration.ofSeconds(50));
      assertThat(problems(observer))
          .as("in minute %d", minute)
          .contains(minute <= 5 ? "MEMBER_DOWN:INFO" : "MEMBER_DOWN:WARNING");
      crashing.restart();
      simulation.sleep(Duration.ofSeconds(10));
    }

    simulation.sleep(Duration.ofMinutes(1));
    crashing.kill();
    simulation.sleep(Duration.ofSeconds(10));
    assertThat(problems(observer)).containsExactly("MEMBER_DOWN:INFO");
  }

  @Simulated(seeds = 1, minutesMax = 20)
  void rollingRestarts_oneAfterAnother_areNoWarning(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    cluster.awaitHealthy();
    List<SimulatedMember> members = cluster.members();

    for (int restart = 0; restart < 4 * members.size(); restart++) {
      SimulatedMember restarted = members.get(restart % members.size());
      restarted.stop();
      simulation.sleep(Duration.ofSeconds(30));
      assertThat(problems(cluster.leader())).containsExactly("MEMBER_DOWN:INFO");
      restarted.restart();
      cluster.awaitHealthy();
      simulation.sleep(Duration.ofSeconds(5));
    }
  }

  @Simulated(seeds = 1)
  void follower_partitionedOnlyFromTheLeader_isDisconnected(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    cluster.awaitHealthy();
    SimulatedMember leader = cluster.leader();
    SimulatedMember cut = followers(cluster).get(0);

    simulation.network().cut(leader, cut);
    simulation.network().cut(cut, leader);
    simulation.sleep(Duration.ofSeconds(15));

    assertThat(state(cut)).isEqualTo("DISCONNECTED");
    assertThat(problems(cut)).contains("NOT_READY:WARNING").doesNotContain("NO_LEADER:WARNING");

    simulation.network().heal();
    cluster.awaitHealthy();
    assertThat(state(cut)).isEqualTo("SERVING");
  }
}
