package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.TimingListener;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a cluster costs while nothing happens. */
@Simulated(seeds = 1)
@NeedsProcesses
class IdleClusterTest {
  private static final Duration SETTLING = Duration.ofSeconds(5);
  private static final Duration OBSERVATION = Duration.ofSeconds(8);

  @Test
  void threads_idleMember_areFew(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember leader = cluster.leader();
    leader.store().kv().put("k", "v");

    simulation.sleep(Duration.ofSeconds(50));

    // Two reports that happen to arrive together start a second urgent thread, which exits 10 s
    // later. One that stays still fails the test.
    List<String> threads = threadsOf(leader);
    for (int seconds = 0; seconds < 30 && hasSecondUrgentThread(threads); seconds++) {
      simulation.sleep(Duration.ofSeconds(1));
      threads = threadsOf(leader);
    }
    assertThat(threads).filteredOn(name -> name.startsWith("JRaft")).hasSize(3 * 3);
    assertThat(threads)
        .filteredOn(name -> name.startsWith("replistore-" + leader.name() + "-"))
        .hasSizeBetween(3, 8);
  }

  @Test
  void heartbeats_idleLearner_getsFewerThanAVoter(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember learner = cluster.join("learner", config -> config);
    var _ =
        cluster.leader().store().cluster().membership().addLearner(id(learner), learner.address());
    simulation.sleep(SETTLING);
    SimulatedMember leader = cluster.leader();
    List<MemberId> heartbeats = new ArrayList<>();
    var subscription =
        leader
            .store()
            .monitoring()
            .addTimingListener(
                new TimingListener() {
                  @Override
                  public void onRoundTrip(MemberId other, boolean answered, long nanos) {
                    heartbeats.add(other);
                  }
                });

    simulation.sleep(OBSERVATION);

    subscription.close();
    MemberId voter = MemberId.of(leader.name().equals("a") ? "b" : "a");
    assertThat(Collections.frequency(heartbeats, voter)).isBetween(55, 65);
    assertThat(Collections.frequency(heartbeats, id(learner))).isBetween(7, 10);
  }

  @Test
  void write_learnerAcknowledgesLate_stillLearnsTheCommitSoon(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember learner = cluster.join("learner", config -> config);
    var _ =
        cluster.leader().store().cluster().membership().addLearner(id(learner), learner.address());
    Duration delay = Duration.ofMillis(40);
    simulation.network().delay(learner, cluster.leader(), delay, delay);
    simulation.sleep(SETTLING);

    for (int i = 0; i < 5; i++) {
      cluster.leader().store().kv().put("k", "" + i);
      simulation.sleep(Duration.ofMillis(300));
      assertThat(learner.store().kv().get("k", o -> o.serializable()).utf8()).isEqualTo("" + i);
    }
  }

  @Test
  void heartbeats_demotedVoter_keepsItsLeader(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(5).config(c -> c.voters(3)));
    while (cluster.members().stream().noneMatch(IdleClusterTest::isLearner)) {
      simulation.sleep(Duration.ofSeconds(1));
    }
    simulation.sleep(SETTLING);
    SimulatedMember demoted =
        cluster.members().stream().filter(IdleClusterTest::isLearner).findAny().orElseThrow();
    List<Optional<MemberId>> leaders = new ArrayList<>();
    var subscription = demoted.store().cluster().addListener((leader, term) -> leaders.add(leader));

    simulation.sleep(OBSERVATION);

    subscription.close();
    assertThat(leaders).doesNotContain(Optional.empty());
  }

  private static List<String> threadsOf(SimulatedMember member) {
    return member.call(
        () -> Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList());
  }

  private static boolean hasSecondUrgentThread(List<String> threads) {
    return threads.stream().filter(name -> name.contains("-urgent-")).count() > 1;
  }

  private static boolean isLearner(SimulatedMember member) {
    return member.store().status().role() == Role.LEARNER;
  }

  private static MemberId id(SimulatedMember member) {
    return MemberId.of(member.name());
  }
}
