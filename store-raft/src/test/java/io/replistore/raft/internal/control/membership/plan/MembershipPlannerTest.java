package io.replistore.raft.internal.control.membership.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.health.FakeHealth;
import io.replistore.raft.internal.control.membership.autopilot.AutopilotAction;
import io.replistore.raft.internal.control.membership.plan.MembershipPlanner.Rule;
import io.replistore.raft.internal.control.membership.plan.MembershipPlanner.Situation;
import io.replistore.raft.internal.control.membership.plan.MembershipPlanner.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The leader is a, and b votes too. */
class MembershipPlannerTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final MemberChange RENEW_B =
      new MemberChange.Renew(B, FakeHealth.header(false).incarnation());

  private final KnownPeers peers =
      FakeHealth.prober(new FakeContext(new Members("c", A, Map.of(A, "h:1"))).get(), () -> 0)
          .known();
  private final SortedMap<MemberId, String> moved = new TreeMap<>();
  private MemberTable table =
      MemberTable.EMPTY.begin(
          1,
          new MemberChange.Bootstrap(
              List.of(new MemberEntry(A, "h:1", true), new MemberEntry(B, "h:2", true)),
              7,
              ClusterVersion.CURRENT));
  private Set<MemberId> replicating = Set.of(A);
  private OptionalInt targetVoters = OptionalInt.empty();
  private ConfiguredPeers.Growth growth = ConfiguredPeers.Growth.NONE;
  private AutopilotAction autopilot = AutopilotAction.rest("no change is needed");

  private List<Step> due() {
    return MembershipPlanner.due(
        new Situation(
            table,
            peers.table(),
            peers.own(),
            targetVoters,
            replicating,
            moved,
            growth,
            autopilot));
  }

  private void loseDiskOfB() {
    peers.onHeader(B, FakeHealth.header(false), Optional.empty());
  }

  @Test
  void due_healthyCluster_isEmpty() {
    assertThat(due()).isEmpty();
  }

  @Test
  void due_severalRulesApply_readmissionIsFirstAndTheAutopilotLast() {
    autopilot = AutopilotAction.of(new MemberChange.AddLearner(C, "h:3"), "it wants to join");
    moved.put(A, "h:9");
    loseDiskOfB();

    assertThat(due())
        .extracting(Step::rule)
        .containsExactly(Rule.READMIT, Rule.RELOCATE, Rule.AUTOPILOT);
  }

  @Test
  void due_oldIncarnationStillResponds_isEmpty() {
    loseDiskOfB();
    replicating = Set.of(A, B);

    assertThat(due()).isEmpty();
  }

  @Test
  void due_namesakeOfAnotherCluster_replacesNoIncarnation() {
    var _ =
        peers.onHeader(B, new MessageHeader(new ClusterId(9, true), true, 42, 0), Optional.empty());

    assertThat(due()).isEmpty();
  }

  @Test
  void due_readmittedVoter_isPromotedOnceSettledAndIfItsVoteIsFree() {
    loseDiskOfB();
    table = table.begin(2, RENEW_B);
    assertThat(due()).isEmpty();

    table = table.settle(2, true);
    assertThat(due()).extracting(Step::change).containsExactly(new MemberChange.Promote(B));

    targetVoters = OptionalInt.of(1);
    assertThat(due()).isEmpty();
  }

  @Test
  void due_configuredPeerThatWasNotReached_isNotAdded() {
    growth = new ConfiguredPeers.Growth(Map.of(C, "h:3"), List.of());

    assertThat(due()).isEmpty();
  }

  @Test
  void next_stepsKeepFailing_takeTurns() {
    moved.put(A, "h:9");
    loseDiskOfB();
    MemberChange relocate = new MemberChange.Relocate(moved);

    assertThat(MembershipPlanner.next(due(), List.of())).map(Step::change).contains(RENEW_B);
    assertThat(MembershipPlanner.next(due(), List.of(RENEW_B)))
        .map(Step::change)
        .contains(relocate);
    assertThat(MembershipPlanner.next(due(), List.of(RENEW_B, relocate)))
        .map(Step::change)
        .contains(RENEW_B);
    assertThat(MembershipPlanner.next(due(), List.of(relocate, RENEW_B)))
        .map(Step::change)
        .contains(relocate);
  }
}
