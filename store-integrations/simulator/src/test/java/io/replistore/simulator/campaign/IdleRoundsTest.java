package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * The extra rounds that speed up a join end, whether or not it succeeds. A waiting instance causes
 * traffic of its own, so each limit is just above the rate without any extra rounds.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class IdleRoundsTest {
  private static final Duration SETTLING = Duration.ofSeconds(10);
  private static final int SECONDS = 12;

  private static SimulatedCluster cluster(Simulation simulation) {
    return simulation.cluster(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(1))));
  }

  private static SimulatedMember follower(SimulatedCluster cluster) {
    return cluster.member(cluster.leader().name().equals("a") ? "b" : "a");
  }

  private static SimulatedMember joinAs(String name, SimulatedCluster cluster) {
    String leader = cluster.leader().name() + "=" + cluster.leader().address();
    return cluster.join(
        "twin", config -> config.self(name, config.build().selfAddress()).join(leader));
  }

  /** Per second, in the whole network. */
  private static long messages(Simulation simulation) {
    simulation.sleep(SETTLING);
    long before = Internals.messages(simulation);
    simulation.sleep(Duration.ofSeconds(SECONDS));
    return (Internals.messages(simulation) - before) / SECONDS;
  }

  @Test
  void afterAJoin(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation);
    long idle = messages(simulation);
    SimulatedMember follower = follower(cluster);

    follower.stop();
    follower.disk().lose();
    follower.restart();
    cluster.awaitHealthy();

    assertThat(messages(simulation) - idle).isLessThanOrEqualTo(1);
  }

  @Test
  void besideAnInstanceThatIsNotAdmitted(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation);
    long idle = messages(simulation);

    cluster.join("d", config -> config);

    assertThat(messages(simulation) - idle).isLessThanOrEqualTo(52);
  }

  @Test
  void besideAnInstanceThatTheAutopilotCannotReach(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(1)).voters(3)));
    long idle = messages(simulation);

    simulation.network().cut(cluster.leader(), cluster.join("d", config -> config));

    assertThat(messages(simulation) - idle).isLessThanOrEqualTo(26);
    assertThat(cluster.leader().store().cluster().members()).hasSize(3);
  }

  @Test
  void besideTwoInstancesWithOneName(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation);
    long idle = messages(simulation);

    cluster.join("d", config -> config);
    SimulatedMember twin = joinAs("d", cluster);

    assertThat(messages(simulation) - idle).isLessThanOrEqualTo(64);
    assertThat(twin.isUp()).isTrue();
  }

  @Test
  void besideAClaimantOfAMembersName(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation);
    long idle = messages(simulation);
    String name = follower(cluster).name();

    SimulatedMember twin = joinAs(name, cluster);

    assertThat(messages(simulation) - idle).isLessThanOrEqualTo(8);
    assertThat(twin.isUp()).isTrue();
  }

  @Test
  void besideALearnerThatNeverStarts(Simulation simulation) {
    SimulatedCluster cluster = cluster(simulation);
    long idle = messages(simulation);

    cluster.leader().store().cluster().membership().addLearner(MemberId.of("d"), "127.0.0.1:7099");

    assertThat(messages(simulation) - idle).isLessThanOrEqualTo(7);
  }
}
