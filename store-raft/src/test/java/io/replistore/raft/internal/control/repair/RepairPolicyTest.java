package io.replistore.raft.internal.control.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.raft.internal.common.identity.BaseIds;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.repair.RepairPolicy.Action;
import io.replistore.raft.internal.control.repair.RepairPolicy.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The damaged member is c, and a is the leader. */
class RepairPolicyTest {
  private static final MemberId SELF = MemberId.of("c");
  private static final MemberId LEADER = MemberId.of("a");
  private static final Term TERM = new Term(7);
  private static final Duration STOPPED_FOR = Duration.ofSeconds(2);
  private static final MessageHeader OURS = header(11, 0);

  private static MessageHeader header(long clusterId, long base) {
    return new MessageHeader(new ClusterId(clusterId, clusterId != 0), clusterId != 0, 1, base);
  }

  private static MemberHealth member(char name, String kind) {
    Condition condition =
        switch (kind) {
          case "down" -> Condition.UNREACHABLE;
          case "damaged" -> Condition.STOPPED;
          case "copying", "empty" -> Condition.LAGGING;
          default -> Condition.HEALTHY;
        };
    MemberReport report =
        new MemberReport(
            Role.FOLLOWER,
            kind.equals("oldTerm") ? new Term(6) : TERM,
            1,
            1,
            Revision.of(1),
            0,
            OptionalLong.empty(),
            Set.of("damaged", "copying", "disputed").contains(kind)
                ? Set.of(Alarm.CORRUPT)
                : Set.of(),
            kind.equals("damaged") ? Optional.of("corrupt") : Optional.empty());
    boolean isVoter = !kind.equals("learner") && !kind.equals("copying");
    return new MemberHealth(
        new Member(MemberId.of(String.valueOf(name)), name + ":1", isVoter),
        condition,
        0,
        Optional.of(kind.equals("stale") ? STOPPED_FOR.plusMillis(1) : Duration.ZERO),
        Optional.empty(),
        Optional.of(report));
  }

  private static PeerReports peerReports(String kinds, MessageHeader voter) {
    List<MemberHealth> members = new ArrayList<>();
    for (String kind : kinds.split(" ", -1)) {
      members.add(member((char) ('a' + members.size()), kind));
    }
    ClusterHealth health =
        new ClusterHealth(LEADER, Optional.of(LEADER), TERM, Optional.empty(), members);
    return new PeerReports(OURS, false, List.of(voter), Optional.of(health));
  }

  private static Action decide(PeerReports peerReports, Duration yielded) {
    return RepairPolicy.decide(new Observation(SELF, false, peerReports, STOPPED_FOR, yielded))
        .action();
  }

  private static Action withoutLeader(boolean isLearner, MessageHeader... voters) {
    return decide(
        new PeerReports(OURS, isLearner, List.of(voters), Optional.empty()), Duration.ZERO);
  }

  @ParameterizedTest
  @CsvSource({
    "ok ok damaged, REPAIR",
    "ok ok down, REPAIR",
    "ok ok ok, WAIT",
    "ok down damaged, WAIT",
    "ok damaged damaged, WAIT",
    "ok empty damaged, WAIT",
    "ok stale damaged, WAIT",
    "ok oldTerm damaged, WAIT",
    "disputed disputed damaged, WAIT",
    "ok down damaged learner learner, WAIT",
    "ok ok damaged down, WAIT",
    "ok ok damaged ok down, REPAIR",
    "ok ok damaged down down, WAIT",
    "ok damaged damaged ok ok, YIELD",
    "ok ok damaged damaged ok, REPAIR",
    "ok ok damaged copying ok, YIELD",
  })
  void decide_followsTheTable(String members, Action expected) {
    assertThat(decide(peerReports(members, OURS), Duration.ZERO)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "ok ok damaged, 9, REPAIR",
    "ok ok down, 9, REPAIR",
    "ok down damaged, 9, WAIT",
    "ok ok ok, 1, WAIT",
    "ok ok stale, 3, WAIT",
    "ok ok ok, 2, STOP",
    "ok ok empty, 2, STOP",
    "ok ok, 9, REPAIR",
  })
  void decide_replacedIncarnation_stopsIfItsSuccessorRuns(
      String members, int stoppedSeconds, Action expected) {
    Observation now =
        new Observation(
            SELF,
            true,
            peerReports(members, OURS),
            Duration.ofSeconds(stoppedSeconds),
            Duration.ZERO);

    assertThat(RepairPolicy.decide(now).action()).isEqualTo(expected);
  }

  @Test
  void decide_lowerNameNeverBegins_stopsYielding() {
    assertThat(decide(peerReports("ok damaged damaged ok ok", OURS), RepairPolicy.YIELD_MAX))
        .isEqualTo(Action.REPAIR);
  }

  @Test
  void decide_clusterWithoutId_waits() {
    assertThat(decide(peerReports("ok ok damaged", header(0, 0)), Duration.ZERO))
        .isEqualTo(Action.WAIT);
  }

  @Test
  void decide_anotherClusterId_onlyALearnerFollowsARestoredCluster() {
    MessageHeader restored = header(13, 5);

    assertThat(withoutLeader(true, restored, header(0, 0))).isEqualTo(Action.REPAIR);
    assertThat(withoutLeader(false, restored, restored)).isEqualTo(Action.WAIT);
    assertThat(withoutLeader(true, restored, OURS)).isEqualTo(Action.WAIT);
    assertThat(withoutLeader(true, header(13, 0), header(13, 0))).isEqualTo(Action.WAIT);
    assertThat(withoutLeader(true)).isEqualTo(Action.WAIT);
    assertThat(withoutLeader(true, header(13, BaseIds.automatic(5)))).isEqualTo(Action.WAIT);
  }

  @Test
  void isPossible_needsAMajorityWithoutThisMember() {
    assertThat(RepairPolicy.isPossible(SELF, List.of(SELF))).isFalse();
    assertThat(RepairPolicy.isPossible(SELF, List.of(SELF, LEADER))).isFalse();
    assertThat(RepairPolicy.isPossible(SELF, List.of(SELF, LEADER, MemberId.of("b")))).isTrue();
    assertThat(RepairPolicy.isPossible(SELF, List.of(LEADER))).isTrue();
  }
}
