package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Clusters whose autopilot maintains the configured number of voters. */
@Simulated(seeds = 1)
@NeedsProcesses
class AutopilotClusterTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static TestCluster open(int size, int voters) {
    return open(size, voters, TIMEOUT);
  }

  private static TestCluster open(int size, int voters, Duration gracePeriod) {
    return TestCluster.open(o ->
        o.size(size)
            .awaitTimeout(LONG)
            .config(c ->
                c.voters(voters)
                    .autopilotGracePeriod(gracePeriod)
                    .electionTimeout(Duration.ofMillis(300))));
  }

  private static AutopilotStatus autopilotStatus(TestCluster cluster) {
    return cluster.leader().store().cluster().membership().autopilotStatus();
  }

  private static Set<String> voters(TestCluster cluster) {
    return autopilotStatus(cluster).members().stream()
        .filter(Member::voter)
        .map(member -> member.id().name())
        .collect(Collectors.toSet());
  }

  private static void awaitVoters(TestCluster cluster, String... names) {
    await()
        .atMost(LONG)
        .untilAsserted(() -> assertThat(voters(cluster)).containsExactlyInAnyOrder(names));
  }

  @Test
  void join_oneMemberWantsThree_allThreeVote() {
    try (TestCluster cluster = open(1, 3)) {
      TestMember b = cluster.join("b");
      b.store().cluster().awaitReady(LONG);
      assertThat(voters(cluster)).containsExactly("a");

      TestMember _ = cluster.join("c");
      awaitVoters(cluster, "a", "b", "c");
      await().atMost(LONG).until(() -> autopilotStatus(cluster).failureTolerance() == 1);
    }
  }

  @Test
  void stop_voterPermanently_aLearnerTakesItsPlace() {
    try (TestCluster cluster = open(3, 3)) {
      TestMember _ = cluster.join("d");
      await().atMost(LONG).until(() -> autopilotStatus(cluster).members().size() == 4);
      cluster.leader().stop();

      await().atMost(LONG).until(() -> voters(cluster).contains("d"));
      await().atMost(LONG).until(() -> autopilotStatus(cluster).members().size() == 3);
    }
  }

  private static void awaitMembers(TestCluster cluster, String... names) {
    await()
        .atMost(LONG)
        .untilAsserted(() ->
            assertThat(autopilotStatus(cluster).members())
                .extracting(member -> member.id().name())
                .containsExactlyInAnyOrder(names));
  }

  @Test
  void restart_voterThatWasRemoved_isAdmittedAgainWithItsData() {
    try (TestCluster cluster = open(3, 3)) {
      TestMember _ = cluster.join("d");
      awaitMembers(cluster, "a", "b", "c", "d");
      TestMember away = cluster.followers().get(0);
      away.stop();
      await().atMost(LONG).until(() -> autopilotStatus(cluster).members().size() == 3);
      cluster.leader().store().kv().put("/k", "written meanwhile");

      away.restart().cluster().awaitReady(LONG);

      awaitMembers(cluster, "a", "b", "c", "d");
      assertThat(away.store().kv().get("/k").utf8()).isEqualTo("written meanwhile");
      cluster.awaitConverged();
    }
  }

  @Test
  void join_onlyAnAddressIsKnown_isAdmitted() {
    try (TestCluster cluster = open(1, 1)) {
      String address = autopilotStatus(cluster).members().get(0).address();
      TestMember b = cluster.join("b", o -> o.join().discover(() -> List.of(address)));

      b.store().cluster().awaitReady(LONG);
      awaitMembers(cluster, "a", "b");
      assertThat(voters(cluster)).containsExactly("a");
    }
  }

  @Test
  void leave_voter_anotherGetsItsVote() {
    try (TestCluster cluster = open(3, 3)) {
      TestMember _ = cluster.join("d");
      awaitMembers(cluster, "a", "b", "c", "d");
      await().atMost(LONG).until(() -> cluster.member("d").store().cluster().isReady());

      TestMember leaving = cluster.leader();
      leaving.store().cluster().membership().leave(LONG);
      assertThat(arrangementOfOther(cluster, leaving).members())
          .extracting(member -> member.id().name())
          .doesNotContain(leaving.name())
          .hasSize(3);
      leaving.stop();
      await().atMost(LONG).until(() -> voters(cluster).size() == 3);
    }
  }

  private static AutopilotStatus arrangementOfOther(TestCluster cluster, TestMember not) {
    return cluster.leaderOtherThan(not).store().cluster().membership().autopilotStatus();
  }

  @Test
  void leave_oneOfTwoVoters_theOtherContinues() {
    try (TestCluster cluster = open(2, 3)) {
      TestMember leaving = cluster.followers().get(0);
      leaving.store().cluster().membership().leave(LONG);
      leaving.stop();

      assertThat(voters(cluster)).hasSize(1);
      cluster.leader().store().kv().put("/k", "v");
      assertThatExceptionOfType(QuorumAtRiskException.class)
          .isThrownBy(() -> cluster.leader().store().cluster().membership().leave(LONG));
    }
  }

  @Test
  void leave_withoutAutopilot_isRemovedImmediately() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember leaving = cluster.leader();
      leaving.store().cluster().membership().leave(LONG);
      leaving.stop();

      assertThat(voters(cluster)).hasSize(2);
      assertThat(autopilotStatus(cluster).targetVoters()).isEmpty();
    }
  }

  @Test
  void pauseAutopilot_untilItIsResumed_nothingChanges() {
    try (TestCluster cluster = open(1, 3)) {
      cluster.leader().store().cluster().membership().pauseAutopilot();
      cluster.member("a").stop();
      cluster.member("a").restart();

      TestMember b = cluster.join("b");
      await().atMost(LONG).until(() -> !autopilotStatus(cluster).waiting().isEmpty());
      assertThat(autopilotStatus(cluster).pausedBy()).contains(MemberId.of("a"));
      await().atMost(LONG).until(() -> autopilotStatus(cluster).reason().contains("paused by a"));
      assertThat(b.store().cluster().isReady()).isFalse();

      cluster.leader().store().cluster().membership().resumeAutopilot();
      b.store().cluster().awaitReady(LONG);
    }
  }

  /** For example, a member that autopilot has removed but that still runs. */
  @Test
  void addLearner_instanceOfThatNameRunsElsewhere_isRejected() {
    try (TestCluster cluster = TestCluster.open()) {
      Membership membership = cluster.leader().store().cluster().membership();
      String behindTheName = membership.list().get(0).address().replaceFirst("^[^.]+", "");
      TestMember _ = cluster.join("d", o -> o.neverVotes());
      await().atMost(LONG).until(() -> !autopilotStatus(cluster).waiting().isEmpty());

      MemberId d = MemberId.of("d");
      assertThatExceptionOfType(MemberExistsException.class)
          .isThrownBy(() -> membership.addLearner(d, "e" + behindTheName))
          .withMessageContaining("d at d" + behindTheName);
      assertThat(membership.addLearner(d, "d" + behindTheName)).hasSize(4);
    }
  }

  /** As during an update that changes the options. */
  @Test
  void voters_membersDisagree_nothingChanges() {
    try (TestCluster cluster = open(1, 1)) {
      TestMember other = cluster.join("b", o -> o.voters(3));
      await().atMost(LONG).until(() -> !autopilotStatus(cluster).waiting().isEmpty());
      await()
          .atMost(LONG)
          .until(() -> autopilotStatus(cluster).reason().contains("b is configured with voters 3"));
      assertThat(autopilotStatus(cluster).members()).hasSize(1);
      other.stop();
    }
  }

  @Test
  void voters_moreThanConfigured_theLastBecomeLearnersAndServe() {
    try (TestCluster cluster = open(5, 3)) {
      awaitVoters(cluster, "a", "b", "c");

      for (TestMember member : cluster.members()) {
        member.store().kv().put("/from/" + member.name(), "v");
      }
      awaitMembers(cluster, "a", "b", "c", "d", "e");
      cluster.awaitConverged();

      cluster.member("a").stop();
      cluster.member("b").stop();
      cluster.member("a").restart();
      awaitVoters(cluster, "a", "c", "d");
      cluster.awaitConverged();
    }
  }

  @Test
  void restart_rolling_changesNothing() {
    try (TestCluster cluster = open(3, 3, LONG)) {
      TestMember _ = cluster.join("d");
      awaitMembers(cluster, "a", "b", "c", "d");
      for (TestMember member : cluster.members()) {
        member.stop();
        member.restart().cluster().awaitReady(LONG);
        await().atMost(LONG).until(() -> autopilotStatus(cluster).failureTolerance() == 1);
      }

      assertThat(voters(cluster)).containsExactlyInAnyOrder("a", "b", "c");
    }
  }

  @Test
  void restart_removedFounderWithoutItsDisk_isAdmitted() {
    try (TestCluster cluster = open(3, 3)) {
      TestMember _ = cluster.join("d");
      awaitMembers(cluster, "a", "b", "c", "d");
      cluster.leader().store().kv().put("/k", "v");
      cluster.member("a").stop();
      awaitMembers(cluster, "b", "c", "d");

      cluster.member("a").loseDisk();
      cluster.member("a").restart().cluster().awaitReady(LONG);
      awaitMembers(cluster, "a", "b", "c", "d");
      cluster.awaitConverged();
    }
  }

  @Test
  void zone_allVotersInOne_oneOfAnotherGetsAVote() {
    try (TestCluster cluster = open(1, 3)) {
      for (String name : List.of("b", "c", "d")) {
        TestMember _ = cluster.join(name, o -> name.equals("d") ? o.zone("west") : o);
      }
      awaitVoters(cluster, "a", "b", "d");
    }
  }

  /**
   * As in a rolling update of containers without volumes, which proceeds when a member is ready.
   */
  @Test
  void loseDisk_oneAfterTheOther_losesNoData() {
    try (TestCluster cluster = open(3, 3)) {
      TestMember _ = cluster.join("d");
      awaitMembers(cluster, "a", "b", "c", "d");
      cluster.leader().store().kv().put("/k", "v");
      for (TestMember member : cluster.members()) {
        member.stop();
        member.loseDisk();
        member.restart().cluster().awaitReady(LONG);
      }

      await().atMost(LONG).until(() -> autopilotStatus(cluster).failureTolerance() == 1);
      assertThat(cluster.leader().store().kv().get("/k").utf8()).isEqualTo("v");
      cluster.awaitConverged();
    }
  }

  /** As a Deployment or an autoscaling group does it, with the default grace period. */
  @Test
  void stop_oldInstanceWheneverANewOneIsReady_keepsTheQuorum() {
    try (TestCluster cluster = open(3, 3, Duration.ofMinutes(15))) {
      cluster.leader().store().kv().put("/k", "v");
      cluster.join("x").store().cluster().awaitReady(LONG);
      cluster.member("a").stop();
      TestMember next = cluster.join("y");
      next.store().cluster().awaitReady(LONG);
      assertThat(voters(cluster)).containsExactlyInAnyOrder("b", "c", "x");
      cluster.member("b").stop();

      assertThat(next.store().kv().get("/k", o -> o.timeout(LONG)).utf8()).isEqualTo("v");
    }
  }
}
