package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.identity.BaseIds;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BootstrapTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final int SILENCES = 3;
  private static final Listening LONG_LISTENING =
      new Listening(Duration.ofSeconds(12), BootstrapPolicy.LISTENING_MIN);

  private static final MessageHeader NEW = new MessageHeader(new ClusterId(5, false), false, 0, 0);
  private static final MessageHeader BOOTSTRAPPED =
      new MessageHeader(new ClusterId(5, true), true, 1, 0);
  private static final MessageHeader NEEDS_LEADER =
      new MessageHeader(ClusterId.NONE, false, 0, 0, ClusterVersion.CURRENT, true, true, false);
  private static final MessageHeader WAITING =
      new MessageHeader(new ClusterId(0, false), false, 77, 0);

  private final List<Integer> decisions = new ArrayList<>();
  private Runnable whileStarting = () -> {};
  private final FakeNode node =
      new FakeNode(start -> {
        whileStarting.run();
        decisions.add(start.incarnation());
      });
  private final ManualTicker ticker = new ManualTicker();

  private EmptyMember bootstrap(Rule rule, long base) {
    Members members = new Members("test", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));
    return bootstrap(members, rule, base);
  }

  private EmptyMember bootstrap(Members members, Rule rule, long base) {
    EmptyMember bootstrap = unstarted(members, rule, base);
    bootstrap.start();
    return bootstrap;
  }

  private EmptyMember unstarted(Members members, Rule rule, long base) {
    return new EmptyMember(
        members,
        ticker,
        new BootstrapSettings(
            rule,
            members.others(),
            base,
            rule == Rule.ALONE
                ? new Listening(BootstrapPolicy.WAIT_MIN, BootstrapPolicy.LISTENING_MIN)
                : Listening.NONE,
            false,
            false),
        node);
  }

  private EmptyMember majorityWithoutC() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, NEW);
    miss(bootstrap, C);
    return bootstrap;
  }

  private EmptyMember allAreNew(Listening listening) {
    Members members = new Members("test", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));
    BootstrapSettings settings =
        new BootstrapSettings(Rule.ALL, members.others(), 0, listening, false, false);
    EmptyMember bootstrap = new EmptyMember(members, ticker, settings, node);
    bootstrap.start();
    bootstrap.onHeader(B, NEW);
    bootstrap.onHeader(C, NEW);
    return bootstrap;
  }

  private static void miss(EmptyMember bootstrap, MemberId id) {
    for (int i = 0; i < SILENCES; i++) {
      bootstrap.onSilence(id);
    }
  }

  @Test
  void onHeader_allAreNew_bootstraps() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, NEW);
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("[c]");

    bootstrap.onHeader(C, NEW);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
    assertThat(bootstrap.reason()).isEmpty();
  }

  @Test
  void majority_evenWithARequest_waitsUntilTheLastMemberRespondsEmpty() {
    EmptyMember bootstrap = majorityWithoutC();
    bootstrap.onRequest(Duration.ofSeconds(5));
    ticker.advance(Duration.ofHours(1));
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("waiting for [c]");

    bootstrap.onHeader(C, NEW);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void majority_memberWithDataStartsLate_joinsIt() {
    EmptyMember bootstrap = majorityWithoutC();
    bootstrap.onRequest(Duration.ofMinutes(1));
    ticker.advance(Duration.ofMinutes(1));
    bootstrap.onHeader(C, BOOTSTRAPPED);
    ticker.advance(Duration.ofHours(1));
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }

  @Test
  void onRequest_whileListening_bootstrapsAtHalfOfTheShortestTimeout() {
    EmptyMember bootstrap = allAreNew(LONG_LISTENING);
    ticker.advance(Duration.ofSeconds(5));
    bootstrap.onRequest(Duration.ofSeconds(Long.MAX_VALUE));
    bootstrap.onRequest(Duration.ofSeconds(4));
    bootstrap.onRequest(Duration.ofSeconds(20));
    ticker.advance(Duration.ofMillis(1_999));
    assertThat(decisions).isEmpty();
    ticker.advance(Duration.ofMillis(1));
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onHeader_peerNeedsALeader_endsTheListeningAfterItsShortestTime() {
    EmptyMember bootstrap = allAreNew(LONG_LISTENING);
    ticker.advance(Duration.ofMillis(1));
    bootstrap.onHeader(B, MessageHeader.of(NEEDS_LEADER.before(new byte[0])));
    ticker.advance(Duration.ofMillis(1_998));
    assertThat(decisions).as("the application may still schedule its backups").isEmpty();
    assertThat(bootstrap.header().isPreparing()).isTrue();

    ticker.advance(Duration.ofMillis(1));
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onHeader_peerNeedsALeaderOnLocalhost_bootstrapsAtOnce() {
    allAreNew(new Listening(BootstrapPolicy.LISTENING_MIN, Duration.ZERO))
        .onHeader(B, NEEDS_LEADER);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onSilence_noPeerResponds_neverBootstraps() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    miss(bootstrap, B);
    miss(bootstrap, C);
    ticker.advance(Duration.ofHours(1));
    assertThat(decisions).isEmpty();
  }

  @Test
  void reason_bootstrapIsDisabled_namesTheOptionWhenAllFoundersAreNew() {
    EmptyMember bootstrap = bootstrap(Rule.NEVER, 0);
    bootstrap.onHeader(B, NEW);
    assertThat(bootstrap.reason())
        .get()
        .asString()
        .contains("[c]")
        .doesNotContain("neverBootstraps");

    bootstrap.onHeader(C, NEW);
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("neverBootstraps()");
  }

  @Test
  void onHeader_aClusterExists_joinsAsAnotherIncarnation() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);

    bootstrap.onHeader(B, BOOTSTRAPPED);
    bootstrap.onHeader(C, NEW);

    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
    assertThat(node.withdrawals).isZero();
  }

  @Test
  void joining_untilItHasAnIncarnation_doesNotLookReadyToBootstrap() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    List<MessageHeader> sent = new ArrayList<>();
    whileStarting = () -> sent.add(bootstrap.header());

    bootstrap.onHeader(B, BOOTSTRAPPED);

    assertThat(sent).singleElement().matches(MessageHeader::isPreparing);
  }

  @Test
  void onHeader_peerOnlyWaitsToJoin_neitherJoinsNorBootstrapsWithoutIt() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);

    bootstrap.onHeader(B, WAITING);
    bootstrap.onHeader(C, NEW);
    ticker.advance(Duration.ofHours(1));

    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("restart [b] if its data is lost");
  }

  @Test
  void joining_clusterGoesSilent_keepsWaiting() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, BOOTSTRAPPED);
    bootstrap.onHeader(C, NEW);

    miss(bootstrap, B);
    ticker.advance(Duration.ofHours(1));

    assertThat(node.withdrawals).isZero();
  }

  @Test
  void joining_allInitialMembersRespondEmpty_decidesAgain() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onClusterRequest(BOOTSTRAPPED);
    bootstrap.onHeader(B, BOOTSTRAPPED);
    miss(bootstrap, C);

    bootstrap.onHeader(B, NEW);
    assertThat(node.withdrawals).as("c may have the data").isZero();
    bootstrap.onHeader(C, NEW);

    assertThat(node.withdrawals).isOne();
    assertThat(decisions).hasSize(2).endsWith(Incarnation.FIRST);
  }

  @Test
  void joining_learnerWithTheDataGoesSilent_keepsWaiting() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    MemberId learner = MemberId.of("learner");
    bootstrap.onHeader(learner, BOOTSTRAPPED);

    miss(bootstrap, learner);
    ticker.advance(Duration.ofMinutes(11));
    var _ = bootstrap.poll();
    bootstrap.onHeader(B, NEW);
    bootstrap.onHeader(C, WAITING);

    assertThat(node.withdrawals).isZero();
  }

  @Test
  void resume_soleInitialMemberThatWasJoining_doesNotBootstrapOnSilence() {
    Members members = new Members("test", A, Map.of(A, "h:1"));
    unstarted(members, Rule.ALONE, 0).resume(77);

    ticker.advance(Duration.ofHours(1));

    assertThat(node.withdrawals).isZero();
  }

  @Test
  void bootstrapping_memberWithDataArrivesBeforeTheFirstEntry_joinsIt() {
    EmptyMember bootstrap = allAreNew(Listening.NONE);

    bootstrap.onHeader(MemberId.of("learner"), BOOTSTRAPPED);

    assertThat(decisions).hasSize(2).last().matches(one -> one > Incarnation.FIRST);
  }

  @Test
  void bootstrapping_peerCommitsFirstOrThisMemberHasEntries_keepsTheDecision() {
    EmptyMember bootstrap = allAreNew(Listening.NONE);

    bootstrap.onHeader(B, BOOTSTRAPPED);
    node.hasEntries = true;
    bootstrap.onHeader(MemberId.of("learner"), BOOTSTRAPPED);

    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void bootstrapping_restoredAndALearnerOfTheOldClusterCalls_keepsTheDecision() {
    MessageHeader restored = new MessageHeader(new ClusterId(6, false), false, 0, 9);
    EmptyMember bootstrap = bootstrap(Rule.ALL, 9);
    bootstrap.onHeader(B, restored);
    bootstrap.onHeader(C, restored);

    bootstrap.onHeader(MemberId.of("learner"), BOOTSTRAPPED);

    assertThat(node.withdrawals).isZero();
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void bootstrapping_restoredAndAnInitialMemberHasOldData_waitsOnlyWhileItResponds() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 9);
    MessageHeader restored = new MessageHeader(new ClusterId(6, false), false, 0, 9);
    bootstrap.onHeader(B, restored);
    miss(bootstrap, C);
    ticker.advance(BootstrapPolicy.WAIT_MIN);

    bootstrap.onHeader(C, BOOTSTRAPPED);
    assertThat(bootstrap.reason()).get().asString().contains("different backup");
    miss(bootstrap, C);
    ticker.advance(Duration.ofMinutes(1));

    assertThat(node.withdrawals).isOne();
    assertThat(decisions).containsExactly(Incarnation.FIRST, Incarnation.FIRST);
  }

  @Test
  void restoredAutomatically_restartsBeforeTheFirstEntry_waitsForAllInitialMembers() {
    long base = BaseIds.automatic(9);
    MessageHeader restored = new MessageHeader(new ClusterId(6, false), false, 0, base);
    EmptyMember bootstrap = bootstrap(Rule.ALL, base);
    bootstrap.onHeader(B, restored);
    miss(bootstrap, C);
    ticker.advance(Duration.ofMinutes(1));
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("[c]", "may have newer data");

    bootstrap.onHeader(C, restored);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void ownBackups_holdAllMembersBack_untilTheyAreGone() {
    node.ownBackups = Optional.of("has a backup");
    EmptyMember bootstrap = allAreNew(Listening.NONE);
    bootstrap.onRequest(Duration.ofSeconds(5));
    ticker.advance(Duration.ofMinutes(1));
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("has a backup");
    assertThat(bootstrap.header().isPreparing()).isTrue();

    node.ownBackups = Optional.empty();
    ticker.advance(Duration.ofSeconds(1));
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void ownBackups_majorityIsRestored_letsItStartAndJoins() {
    node.ownBackups = Optional.of("has a backup");
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, new MessageHeader(new ClusterId(6, false), false, 0, 9));
    assertThat(bootstrap.header().isPreparing()).isFalse();

    bootstrap.onHeader(B, new MessageHeader(new ClusterId(6, true), true, 1, 9));
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }

  @Test
  void onHeader_dataWithoutAClusterId_waitsForTheIdAndJoins() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, new MessageHeader(ClusterId.NONE, true, 1, 0));
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.header().isPreparing()).isTrue();

    bootstrap.onHeader(B, new MessageHeader(new ClusterId(6, true), true, 1, 0));
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }

  @Test
  void onHeader_soleFounderIsCalledDuringTheMigration_waits() {
    EmptyMember bootstrap = bootstrap(new Members("test", A, Map.of(A, "h:1")), Rule.ALONE, 0);
    bootstrap.onHeader(B, new MessageHeader(new ClusterId(6, false), true, 1, 0));

    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("[b]", "have not migrated");
  }

  /** Its peers know it from before its disk loss; alone, it would be a quorum. */
  @Test
  void onUnsupported_soleFounder_waitsWithTheRemedy() {
    EmptyMember bootstrap = bootstrap(new Members("test", A, Map.of(A, "h:1")), Rule.ALONE, 0);
    bootstrap.onUnsupported(B);

    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("[b]", "stop all members");
  }

  @Test
  void onHeader_othersHaveAnotherBackupOrNone_waits() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 8);
    bootstrap.onHeader(B, NEW);
    bootstrap.onHeader(C, BOOTSTRAPPED);
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("different backup", "[b, c]");

    bootstrap.onHeader(B, new MessageHeader(new ClusterId(5, false), false, 0, 8));
    bootstrap.onHeader(C, new MessageHeader(new ClusterId(5, false), false, 0, 8));
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onHeader_emptyMemberOfARestoredCluster_joins() {
    EmptyMember bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, new MessageHeader(new ClusterId(5, true), true, 1, 8));
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }
}
