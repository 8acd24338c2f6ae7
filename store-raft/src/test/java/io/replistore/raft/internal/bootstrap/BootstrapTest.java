package io.replistore.raft.internal.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.ClusterVersion;
import io.replistore.core.members.Incarnation;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Rule;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.lifecycle.Lifecycle;
import io.replistore.raft.internal.wire.ClusterId;
import io.replistore.raft.internal.wire.MessageHeader;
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

  private static final MessageHeader NEW = new MessageHeader(new ClusterId(5, false), false, 0, 0);
  private static final MessageHeader BOOTSTRAPPED =
      new MessageHeader(new ClusterId(5, true), true, 1, 0);
  private static final MessageHeader WAITING =
      new MessageHeader(new ClusterId(0, false), false, 77, 0);

  private final List<Integer> decisions = new ArrayList<>();
  private final FakeNode node = new FakeNode(start -> decisions.add(start.incarnation()));
  private final ManualTicker ticker = new ManualTicker();

  private Bootstrap bootstrap(Rule rule, long base) {
    Members members = new Members("test", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));
    return bootstrap(members, rule, base);
  }

  private Bootstrap bootstrap(Members members, Rule rule, long base) {
    Bootstrap bootstrap = unstarted(members, rule, base);
    bootstrap.start();
    return bootstrap;
  }

  private Bootstrap unstarted(Members members, Rule rule, long base) {
    return new Bootstrap(
        members,
        MemberClock.of(ticker, Runnable::run),
        new Bootstrap.Settings(
            rule,
            base,
            rule == Rule.ALONE
                ? new Listening(BootstrapPolicy.WAIT_MIN, BootstrapPolicy.LISTENING_MIN)
                : Listening.NONE,
            Optional.empty(),
            Optional.empty()),
        node,
        new Lifecycle(members.self()));
  }

  private Bootstrap majorityWithoutC() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
    bootstrap.onHeader(B, NEW, Optional.empty());
    miss(bootstrap, C);
    return bootstrap;
  }

  private static void miss(Bootstrap bootstrap, MemberId id) {
    for (int i = 0; i < SILENCES; i++) {
      bootstrap.onSilence(id);
    }
  }

  @Test
  void onHeader_allAreNew_bootstraps() {
    Bootstrap bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, NEW, Optional.empty());
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("[c]");

    bootstrap.onHeader(C, NEW, Optional.empty());
    assertThat(decisions).containsExactly(Incarnation.FIRST);
    assertThat(bootstrap.reason()).isEmpty();
  }

  @Test
  void majority_noRequest_bootstrapsAfterTheLongestWait() {
    majorityWithoutC();
    ticker.advance(BootstrapPolicy.MAJORITY_WAIT.minusMillis(1));
    assertThat(decisions).isEmpty();
    ticker.advance(Duration.ofMillis(1));
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void majority_memberWithDataStartsLate_joinsIt() {
    Bootstrap bootstrap = majorityWithoutC();
    bootstrap.onRequest(Duration.ofMinutes(1));
    ticker.advance(Duration.ofSeconds(9));
    bootstrap.onHeader(C, BOOTSTRAPPED, Optional.empty());
    ticker.advance(Duration.ofHours(1));
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }

  @Test
  void onRequest_majority_bootstrapsAtHalfOfTheShortestTimeout() {
    Bootstrap bootstrap = majorityWithoutC();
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
  void onHeader_peerNeedsALeader_bootstrapsAfterTheShortestWait() {
    MessageHeader sent =
        new MessageHeader(ClusterId.NONE, false, 0, 0, ClusterVersion.CURRENT, true, true, false);
    majorityWithoutC().onHeader(B, MessageHeader.of(sent.before(new byte[0])), Optional.empty());
    assertThat(decisions).isEmpty();
    ticker.advance(BootstrapPolicy.WAIT_MIN);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onHeader_unreachableMemberReturnsWithEntries_isNoLongerIgnored() {
    majorityWithoutC()
        .onHeader(C, new MessageHeader(new ClusterId(5, false), true, 1, 0), Optional.empty());
    ticker.advance(Duration.ofHours(1));
    assertThat(decisions).isEmpty();
  }

  @Test
  void onSilence_noPeerResponds_neverBootstraps() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
    miss(bootstrap, B);
    miss(bootstrap, C);
    ticker.advance(Duration.ofHours(1));
    assertThat(decisions).isEmpty();
  }

  @Test
  void reason_bootstrapIsDisabled_namesTheOptionWhenAllFoundersAreNew() {
    Bootstrap bootstrap = bootstrap(Rule.NEVER, 0);
    bootstrap.onHeader(B, NEW, Optional.empty());
    assertThat(bootstrap.reason())
        .get()
        .asString()
        .contains("[c]")
        .doesNotContain("neverBootstraps");

    bootstrap.onHeader(C, NEW, Optional.empty());
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("neverBootstraps()");
  }

  @Test
  void onHeader_aClusterExists_joinsAsAnotherIncarnation() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);

    bootstrap.onHeader(B, BOOTSTRAPPED, Optional.empty());
    bootstrap.onHeader(C, NEW, Optional.empty());

    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
    assertThat(node.withdrawals).isZero();
  }

  @Test
  void onHeader_peerOnlyWaitsToJoin_neitherJoinsNorBootstrapsWithoutIt() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);

    bootstrap.onHeader(B, WAITING, Optional.empty());
    bootstrap.onHeader(C, NEW, Optional.empty());
    ticker.advance(Duration.ofHours(1));

    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("restart [b] if its data is lost");
  }

  @Test
  void joining_clusterGoesSilent_keepsWaiting() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
    bootstrap.onHeader(B, BOOTSTRAPPED, Optional.empty());
    bootstrap.onHeader(C, NEW, Optional.empty());

    miss(bootstrap, B);
    ticker.advance(Duration.ofHours(1));

    assertThat(node.withdrawals).isZero();
  }

  @Test
  void joining_allInitialMembersRespondEmpty_decidesAgain() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
    bootstrap.onClusterRequest(BOOTSTRAPPED);
    bootstrap.onHeader(B, BOOTSTRAPPED, Optional.empty());
    miss(bootstrap, C);

    bootstrap.onHeader(B, NEW, Optional.empty());
    assertThat(node.withdrawals).as("c may have the data").isZero();
    bootstrap.onHeader(C, NEW, Optional.empty());

    assertThat(node.withdrawals).isOne();
    assertThat(decisions).hasSize(2).endsWith(Incarnation.FIRST);
  }

  @Test
  void joining_learnerWithTheDataGoesSilent_keepsWaiting() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
    MemberId learner = MemberId.of("learner");
    bootstrap.onHeader(learner, BOOTSTRAPPED, Optional.empty());

    miss(bootstrap, learner);
    bootstrap.onHeader(B, NEW, Optional.empty());
    bootstrap.onHeader(C, WAITING, Optional.empty());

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
    Bootstrap bootstrap = majorityWithoutC();
    ticker.advance(BootstrapPolicy.MAJORITY_WAIT);

    bootstrap.onHeader(C, BOOTSTRAPPED, Optional.empty());

    assertThat(decisions).hasSize(2).last().matches(one -> one > Incarnation.FIRST);
  }

  @Test
  void bootstrapping_peerCommitsFirstOrThisMemberHasEntries_keepsTheDecision() {
    Bootstrap bootstrap = majorityWithoutC();
    ticker.advance(BootstrapPolicy.MAJORITY_WAIT);

    bootstrap.onHeader(B, BOOTSTRAPPED, Optional.empty());
    node.hasEntries = true;
    bootstrap.onHeader(C, BOOTSTRAPPED, Optional.empty());

    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void bootstrapping_restoredAndALearnerOfTheOldClusterCalls_keepsTheDecision() {
    MessageHeader restored = new MessageHeader(new ClusterId(6, false), false, 0, 9);
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 9);
    bootstrap.onHeader(B, restored, Optional.empty());
    bootstrap.onHeader(C, restored, Optional.empty());

    bootstrap.onHeader(MemberId.of("learner"), BOOTSTRAPPED, Optional.empty());

    assertThat(node.withdrawals).isZero();
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void bootstrapping_restoredAndAnInitialMemberHasOldData_waitsOnlyWhileItResponds() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 9);
    MessageHeader restored = new MessageHeader(new ClusterId(6, false), false, 0, 9);
    bootstrap.onHeader(B, restored, Optional.empty());
    miss(bootstrap, C);
    ticker.advance(BootstrapPolicy.WAIT_MIN);

    bootstrap.onHeader(C, BOOTSTRAPPED, Optional.empty());
    assertThat(bootstrap.reason()).get().asString().contains("different backup");
    miss(bootstrap, C);
    ticker.advance(Duration.ofMinutes(1));

    assertThat(node.withdrawals).isOne();
    assertThat(decisions).containsExactly(Incarnation.FIRST, Incarnation.FIRST);
  }

  @Test
  void onOlderRelease_startsAsTheFirstIncarnation() {
    Bootstrap bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onOlderRelease(B);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  /** Its peers know it from before its disk loss; alone, it would be a quorum. */
  @Test
  void onOlderRelease_soleFounder_joinsThePeers() {
    Members members = new Members("test", A, Map.of(A, "h:1"));
    bootstrap(members, Rule.ALONE, 0).onOlderRelease(B);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
    assertThat(members.founders()).isEmpty();
    assertThat(members.isVoter()).isFalse();
  }

  @Test
  void onHeader_othersHaveAnotherBackupOrNone_waits() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 8);
    bootstrap.onHeader(B, NEW, Optional.empty());
    bootstrap.onHeader(C, BOOTSTRAPPED, Optional.empty());
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("different backup", "[b, c]");

    bootstrap.onHeader(
        B, new MessageHeader(new ClusterId(5, false), false, 0, 8), Optional.empty());
    bootstrap.onHeader(
        C, new MessageHeader(new ClusterId(5, false), false, 0, 8), Optional.empty());
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onHeader_emptyMemberOfARestoredCluster_joins() {
    Bootstrap bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, new MessageHeader(new ClusterId(5, true), true, 1, 8), Optional.empty());
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }
}
