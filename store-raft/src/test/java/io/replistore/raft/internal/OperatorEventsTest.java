package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Term;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.context.Members;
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
  private final OperatorEvents log = new OperatorEvents(lines, "s", SELF, ticker, sight());

  private static Member member(MemberId id, boolean voter) {
    return new Member(id, id + ":1", voter);
  }

  private OperatorEvents.Sight sight() {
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
    return new OperatorEvents.Sight(
        health, reason, members, awaitsAdmission, isFull, compactRevision, snapshots);
  }

  private List<String> look() {
    log.look(sight());
    return lines.take();
  }

  private List<String> lookAfter(Duration time) {
    ticker.advance(time);
    return look();
  }

  @Test
  void look_newLeaderOrTerm_isOneLine() {
    assertThat(look()).containsExactly("INFO leader elected store=s member=a leader=b term=1");
    assertThat(look()).isEmpty();

    term = 2;
    assertThat(look()).containsExactly("INFO leader elected store=s member=a leader=b term=2");
  }

  @Test
  void look_quickChangeOfLeader_doesNotWarn() {
    look();
    leader = Optional.empty();
    assertThat(lookAfter(OperatorEvents.PATIENCE.minus(MOMENT))).isEmpty();

    leader = Optional.of(SELF);
    term = 2;
    assertThat(look()).containsExactly("INFO leader elected store=s member=a leader=a term=2");
  }

  @Test
  void look_noQuorumForSeconds_warnsOnceNamesWhomItCannotReachAndTheEnd() {
    look();
    leader = Optional.empty();
    absence = new LeaderAbsence.NoQuorum(Set.of(OTHER), 2);
    conditionOfOther = Condition.UNREACHABLE;

    assertThat(lookAfter(OperatorEvents.PATIENCE))
        .singleElement()
        .asString()
        .startsWith("WARN no quorum, writes are unavailable: start the unreachable members")
        .endsWith("store=s member=a unreachable=[b (refused)] quorum=2");
    assertThat(lookAfter(Duration.ofHours(1))).isEmpty();

    leader = Optional.of(OTHER);
    term = 4;
    assertThat(look())
        .containsExactly("INFO quorum regained store=s member=a leader=b term=4 seconds=3605");
  }

  /** Those that did not answer were started, but with empty directories. */
  @Test
  void look_membersAnswerWithoutData_saysWhyThereIsNoLeader() {
    look();
    leader = Optional.empty();
    absence = new LeaderAbsence.NoQuorum(Set.of(OTHER), 2);
    conditionOfOther = Condition.UNREACHABLE;
    reason = Optional.of("b does not answer");
    assertThat(lookAfter(OperatorEvents.PATIENCE))
        .singleElement()
        .asString()
        .startsWith("WARN no quorum, writes are unavailable: start the unreachable members");

    conditionOfOther = Condition.HEALTHY;
    reason = Optional.of("b has no data");
    assertThat(look()).containsExactly("WARN no leader: b has no data store=s member=a");
    assertThat(lookAfter(Duration.ofHours(1))).isEmpty();
  }

  @Test
  void look_leaderMissesAMember_warnsAfterSecondsAndTellsTheEnd() {
    leader = Optional.of(SELF);
    look();
    conditionOfOther = Condition.UNREACHABLE;
    assertThat(look()).isEmpty();

    assertThat(lookAfter(OperatorEvents.PATIENCE))
        .singleElement()
        .asString()
        .startsWith("WARN member is unreachable: start it, or replace it")
        .endsWith("store=s member=a other=b reason=refused");
    assertThat(lookAfter(Duration.ofHours(1))).isEmpty();

    conditionOfOther = Condition.LAGGING;
    assertThat(look()).containsExactly("INFO member is reachable again store=s member=a other=b");
  }

  @Test
  void look_membersChange_namesThem() {
    look();
    MemberId added = MemberId.of("c");
    members = List.of(member(SELF, true), member(added, false));
    assertThat(look())
        .containsExactly(
            "INFO member added store=s member=a other=c address=c:1 role=learner",
            "INFO member removed store=s member=a other=b");

    members = List.of(member(SELF, true), member(added, true));
    assertThat(look())
        .containsExactly("INFO member updated store=s member=a other=c address=c:1 role=voter");
  }

  @Test
  void look_firstTableLacksConfiguredPeers_logsNoRemoval() {
    Members peers = new Members("s", SELF, Map.of(SELF, "a:1", OTHER, "b:1"));
    members = peers.replicated();
    look();

    MemberChange alone = new MemberChange.Found(List.of(new MemberEntry(OTHER, "b:1", true)));
    peers.follow(new MemberTableHolder(MemberTable.EMPTY.begin(1, alone)));
    members = peers.replicated();
    assertThat(members).containsExactly(member(OTHER, true));
    assertThat(look()).isEmpty();

    members = List.of(member(SELF, false), member(OTHER, true));
    assertThat(look())
        .containsExactly("INFO member added store=s member=a other=a address=a:1 role=learner");
  }

  @Test
  void look_emptyPeerAwaitsAdmission_warnsOnlyIfThatPersists() {
    leader = Optional.empty();
    awaitsAdmission = true;
    reason = Optional.of("not admitted");

    assertThat(lookAfter(OperatorEvents.ADMISSION_PATIENCE.minus(MOMENT))).isEmpty();
    assertThat(lookAfter(MOMENT)).containsExactly("WARN no leader: not admitted store=s member=a");
  }

  @Test
  void look_storeIsFull_warnsAndTellsTheEnd() {
    look();
    isFull = true;
    assertThat(look())
        .singleElement()
        .asString()
        .startsWith("WARN quota exceeded, rejecting puts: delete keys and compact");
    assertThat(look()).isEmpty();

    isFull = false;
    assertThat(look())
        .containsExactly("INFO quota alarm cleared, accepting puts again store=s member=a");
  }

  @Test
  void look_compactionAndSnapshots_areOneLineEach() {
    look();
    compactRevision = 70;
    assertThat(look()).containsExactly("INFO history compacted store=s member=a revision=70");

    snapshots = new StoreMetrics.Snapshots(1, 0, 0, 500);
    assertThat(look()).containsExactly("INFO snapshot taken store=s member=a index=500");

    snapshots = new StoreMetrics.Snapshots(1, 0, 1, 900);
    assertThat(look()).containsExactly("INFO snapshot received store=s member=a index=900");
    assertThat(look()).isEmpty();
  }
}
