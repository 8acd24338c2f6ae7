package io.replistore.raft.internal.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Term;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.core.LogLines;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OperatorEventsTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final MemberId OTHER = MemberId.of("b");
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final ManualTicker ticker = new ManualTicker();
  private final LogLines lines = new LogLines();

  private Optional<MemberId> leader = Optional.of(OTHER);
  private LeaderAbsence absence = new LeaderAbsence.Electing();
  private Optional<String> reason = Optional.empty();
  private long term = 1;
  private Condition conditionOfOther = Condition.HEALTHY;
  private List<Member> members = List.of(member(SELF, true), member(OTHER, true));
  private boolean awaitsAdmission;
  private boolean isFull;
  private long compactRevision;
  private StoreMetrics.Snapshots snapshots = StoreMetrics.Snapshots.NONE;
  private final OperatorEvents log = new OperatorEvents(lines, "s", SELF, ticker, observation());

  private static Member member(MemberId id, boolean voter) {
    return new Member(id, id + ":1", voter);
  }

  private OperatorEvents.Observation observation() {
    MemberHealth other =
        new MemberHealth(
            member(OTHER, true),
            conditionOfOther,
            0,
            Optional.empty(),
            Optional.of("refused").filter(e -> conditionOfOther == Condition.UNREACHABLE),
            Optional.empty());
    ClusterHealth health =
        new ClusterHealth(
            SELF,
            leader,
            new Term(term),
            leader.isPresent() ? Optional.empty() : Optional.of(absence),
            List.of(other));
    return new OperatorEvents.Observation(
        health, reason, members, awaitsAdmission, isFull, compactRevision, snapshots);
  }

  private List<String> check() {
    log.check(observation());
    return lines.take();
  }

  private List<String> checkAfter(Duration time) {
    ticker.advance(time);
    return check();
  }

  @Test
  void check_newLeaderOrTerm_logsOneLine() {
    assertThat(check()).containsExactly("INFO leader elected store=s member=a leader=b term=1");
    assertThat(check()).isEmpty();

    term = 2;
    assertThat(check()).containsExactly("INFO leader elected store=s member=a leader=b term=2");
  }

  @Test
  void check_fastLeaderChange_doesNotWarn() {
    check();
    leader = Optional.empty();
    assertThat(checkAfter(OperatorEvents.TIMEOUT.minus(MOMENT))).isEmpty();

    leader = Optional.of(SELF);
    term = 2;
    assertThat(check()).containsExactly("INFO leader elected store=s member=a leader=a term=2");
  }

  @Test
  void check_noQuorumForSeconds_warnsOnceWithUnreachableMembersAndLogsRecovery() {
    check();
    leader = Optional.empty();
    absence = new LeaderAbsence.NoQuorum(Set.of(OTHER), 2);
    conditionOfOther = Condition.UNREACHABLE;

    assertThat(checkAfter(OperatorEvents.TIMEOUT))
        .singleElement()
        .asString()
        .startsWith("WARN no quorum, writes are unavailable: start the unreachable members")
        .endsWith("store=s member=a unreachable=[b (refused)] quorum=2");
    assertThat(checkAfter(Duration.ofHours(1))).isEmpty();

    leader = Optional.of(OTHER);
    term = 4;
    assertThat(check())
        .containsExactly("INFO quorum regained store=s member=a leader=b term=4 seconds=3605");
  }

  @Test
  void check_firstLeaderAfterAWarning_logsAnElection() {
    leader = Optional.empty();
    absence = new LeaderAbsence.NoQuorum(Set.of(OTHER), 2);
    assertThat(checkAfter(OperatorEvents.TIMEOUT)).singleElement().asString().startsWith("WARN");

    leader = Optional.of(OTHER);
    assertThat(check()).containsExactly("INFO leader elected store=s member=a leader=b term=1");
  }

  /** The unreachable members were restarted with empty directories. */
  @Test
  void check_membersRespondWithoutData_reportsWhyThereIsNoLeader() {
    check();
    leader = Optional.empty();
    absence = new LeaderAbsence.NoQuorum(Set.of(OTHER), 2);
    conditionOfOther = Condition.UNREACHABLE;
    reason = Optional.of("b does not answer");
    assertThat(checkAfter(OperatorEvents.TIMEOUT))
        .singleElement()
        .asString()
        .startsWith("WARN no quorum, writes are unavailable: start the unreachable members");

    conditionOfOther = Condition.HEALTHY;
    reason = Optional.of("b has no data");
    assertThat(check()).containsExactly("WARN no leader: b has no data store=s member=a");
    assertThat(checkAfter(Duration.ofHours(1))).isEmpty();
  }

  @Test
  void check_leaderCannotReachAMember_warnsAfterSecondsAndLogsRecovery() {
    leader = Optional.of(SELF);
    check();
    conditionOfOther = Condition.UNREACHABLE;
    assertThat(check()).isEmpty();

    assertThat(checkAfter(OperatorEvents.TIMEOUT))
        .singleElement()
        .asString()
        .startsWith("WARN member is unreachable: start it, or replace it")
        .endsWith("store=s member=a other=b reason=refused");
    assertThat(checkAfter(Duration.ofHours(1))).isEmpty();

    conditionOfOther = Condition.LAGGING;
    assertThat(check()).containsExactly("INFO member is reachable again store=s member=a other=b");
  }

  @Test
  void check_membersChange_namesThem() {
    check();
    MemberId added = MemberId.of("c");
    members = List.of(member(SELF, true), member(added, false));
    assertThat(check())
        .containsExactly(
            "INFO member added store=s member=a other=c address=c:1 role=learner",
            "INFO member removed store=s member=a other=b");

    members = List.of(member(SELF, true), member(added, true));
    assertThat(check())
        .containsExactly("INFO member updated store=s member=a other=c address=c:1 role=voter");
  }

  @Test
  void check_firstTableLacksConfiguredPeers_logsNoRemoval() {
    Members peers = new Members("s", SELF, Map.of(SELF, "a:1", OTHER, "b:1"));
    members = peers.replicated();
    check();

    MemberChange alone = new MemberChange.Bootstrap(List.of(new MemberEntry(OTHER, "b:1", true)));
    peers.follow(new MemberTableHolder(MemberTable.EMPTY.begin(1, alone)));
    members = peers.replicated();
    assertThat(members).containsExactly(member(OTHER, true));
    assertThat(check()).isEmpty();

    members = List.of(member(SELF, false), member(OTHER, true));
    assertThat(check())
        .containsExactly("INFO member added store=s member=a other=a address=a:1 role=learner");
  }

  @Test
  void check_emptyPeerAwaitsAdmission_warnsOnlyIfThatPersists() {
    leader = Optional.empty();
    awaitsAdmission = true;
    reason = Optional.of("not admitted");

    assertThat(checkAfter(OperatorEvents.ADMISSION_TIMEOUT.minus(MOMENT))).isEmpty();
    assertThat(checkAfter(MOMENT)).containsExactly("WARN no leader: not admitted store=s member=a");
  }

  @Test
  void check_storeIsFull_warnsAndLogsRecovery() {
    check();
    isFull = true;
    assertThat(check())
        .singleElement()
        .asString()
        .startsWith("WARN quota exceeded, rejecting puts: delete keys and compact");
    assertThat(check()).isEmpty();

    isFull = false;
    assertThat(check())
        .containsExactly("INFO quota alarm cleared, accepting puts again store=s member=a");
  }

  @Test
  void check_compactionAndSnapshots_logOneLineEach() {
    check();
    compactRevision = 70;
    assertThat(check()).containsExactly("INFO history compacted store=s member=a revision=70");

    snapshots = new StoreMetrics.Snapshots(1, 0, 0, 500);
    assertThat(check()).containsExactly("INFO snapshot taken store=s member=a index=500");

    snapshots = new StoreMetrics.Snapshots(1, 0, 1, 900);
    assertThat(check()).containsExactly("INFO snapshot received store=s member=a index=900");
    assertThat(check()).isEmpty();
  }
}
