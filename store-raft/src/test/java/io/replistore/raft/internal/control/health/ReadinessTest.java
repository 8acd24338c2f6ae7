package io.replistore.raft.internal.control.health;

import static io.replistore.core.internal.common.health.MemberState.AWAITING_VOTE;
import static io.replistore.core.internal.common.health.MemberState.AWAITING_VOTERS;
import static io.replistore.core.internal.common.health.MemberState.CATCHING_UP;
import static io.replistore.core.internal.common.health.MemberState.DISCONNECTED;
import static io.replistore.core.internal.common.health.MemberState.ELECTING;
import static io.replistore.core.internal.common.health.MemberState.FAILOVER;
import static io.replistore.core.internal.common.health.MemberState.JOINING;
import static io.replistore.core.internal.common.health.MemberState.NO_QUORUM;
import static io.replistore.core.internal.common.health.MemberState.REJECTED;
import static io.replistore.core.internal.common.health.MemberState.REPLACING_VOTER;
import static io.replistore.core.internal.common.health.MemberState.SERVING;
import static io.replistore.core.internal.common.health.MemberState.STALLED;
import static io.replistore.core.internal.common.health.MemberState.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StorageException;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The states that member b goes through. The grace period is 10 seconds. */
class ReadinessTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final MemberId D = MemberId.of("d");

  private final Members members = new Members("c", B, Map.of(A, "h:1", B, "h:2", C, "h:3"));
  private final FakeContext context = new FakeContext(members);
  private final FakeHealth.Sources own = new FakeHealth.Sources();
  private final Prober prober = FakeHealth.prober(context.get(), () -> own.appliedIndex);
  private Readiness readiness = new Readiness(context.with(o -> o.voters(3)), prober, own);

  private void responds(MemberId id, Role role, long committed) {
    responds(
        id,
        new ReportResponse(FakeHealth.report(role, committed, 0), false, false, Optional.empty()));
  }

  private void responds(MemberId id, ReportResponse response) {
    var _ = prober.poll(id, prober.timeout());
    RpcCodec.Payload payload = new RpcCodec.Payload(HealthCodec.encode(response));
    context.calls.last().response().complete(new RpcCodec.Response.Done(payload));
  }

  private void timesOut(MemberId... ids) {
    for (MemberId id : ids) {
      var _ = prober.poll(id, prober.timeout());
      context.calls.last().response().completeExceptionally(new IllegalStateException("timed out"));
    }
  }

  private void notRunning(MemberId... ids) {
    timesOut(ids);
    context.calls.notRunning.addAll(List.of(ids));
  }

  private void assertState(MemberState expected) {
    readiness.onRound();
    assertThat(readiness.state()).isEqualTo(expected);
  }

  private void assertStateAfter(int seconds, MemberState expected) {
    context.ticker.advance(Duration.ofSeconds(seconds));
    assertState(expected);
  }

  private void follow() {
    own.appliedIndex = 10;
    context.leadership.follow(A, 1);
    responds(A, Role.LEADER, 10);
  }

  private void serve() {
    follow();
    assertState(SERVING);
  }

  private void table(boolean selfVotes, MemberId... otherVoters) {
    List<MemberEntry> entries =
        Stream.concat(
                Stream.of(new MemberEntry(B, "h:2", selfVotes)),
                Stream.of(otherVoters).map(id -> new MemberEntry(id, id + ":1", true)))
            .toList();
    members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(entries, 7))));
  }

  private void leaderCanLose(int voters, MemberId... pausedBy) {
    own.autopilotStatus =
        CompletableFuture.completedFuture(
            new AutopilotStatus(
                members.all(),
                OptionalInt.of(3),
                voters,
                List.of(),
                Stream.of(pausedBy).findFirst(),
                Optional.empty(),
                "",
                AutopilotStatus.Steps.NONE));
  }

  @Test
  void state_oneEntryTakesLongOnAllMembers_keepsServingUntilAnotherIsFurther() {
    serve();
    responds(A, Role.LEADER, 11);
    for (int i = 0; i < 10; i++) {
      own.applySteps++;
      assertStateAfter(6, SERVING);
    }

    own.appliedElsewhere = 11;
    own.applySteps++;
    assertStateAfter(6, SERVING);
    own.applySteps++;
    assertStateAfter(6, CATCHING_UP);
    assertStateAfter(10, STALLED);
  }

  @Test
  void state_leaderCannotStepDown_isStalled() {
    context.leadership.lead(1);
    assertState(SERVING);

    own.isBlocked = true;
    assertState(STALLED);
  }

  @Test
  void state_afterAStart_catchesUpWithTheCurrentLeaderFirst() {
    own.appliedIndex = 10;
    responds(A, Role.FOLLOWER, 3);
    context.leadership.follow(A, 1);
    assertState(CATCHING_UP);

    responds(A, Role.LEADER, 11);
    assertState(CATCHING_UP);

    own.appliedIndex = 11;
    assertState(SERVING);
  }

  @Test
  void state_alwaysTrailsABusyLeader_staysReady() {
    serve();
    for (int committed = 100; committed < 3_000; committed += 100) {
      responds(A, Role.LEADER, committed);
      assertStateAfter(1, SERVING);
      own.appliedIndex = committed;
    }
  }

  @Test
  void state_followerAppliesNothing_isStalledUntilItHasCaughtUp() {
    serve();
    responds(A, Role.LEADER, 99);
    assertState(SERVING);
    assertStateAfter(9, SERVING);
    assertStateAfter(1, STALLED);

    own.appliedIndex = 50;
    assertState(CATCHING_UP);

    own.appliedIndex = 99;
    assertState(SERVING);
  }

  @Test
  void state_idleForLong_isNotStalledByTheNextWrite() {
    serve();
    context.ticker.advance(Duration.ofHours(1));
    own.lastIndex = 11;
    assertState(SERVING);
  }

  @Test
  void state_uncommittedEntriesAreTruncated_isNotStalled() {
    serve();
    own.lastIndex = 99;
    assertState(SERVING);

    own.lastIndex = 10;
    assertStateAfter(60, SERVING);
  }

  @Test
  void state_leaderCommitsNothing_isStalled() {
    context.leadership.lead(1);
    own.lastIndex = 1;
    assertState(SERVING);
    assertStateAfter(10, STALLED);

    own.appliedIndex = 1;
    assertState(SERVING);
  }

  @Test
  void state_newLeaderTransfersLeadershipWithAnEntryInFlight_staysReady() {
    context.leadership.lead(1);
    own.lastIndex = 1;
    assertState(SERVING);

    responds(A, Role.FOLLOWER, 0);
    context.leadership.follow(A, 2);

    assertState(SERVING);
  }

  @Test
  void state_leaderReportsAStall_isStalledToo() {
    serve();
    responds(
        A,
        new ReportResponse(
            FakeHealth.report(Role.LEADER, 10, 0), false, false, Optional.of(STALLED)));
    assertState(STALLED);
  }

  @Test
  void state_failover_staysReadyThroughout() {
    serve();
    context.leadership.follow(null, 1);
    timesOut(A, C);
    assertState(FAILOVER);
    assertStateAfter(9, FAILOVER);

    responds(C, Role.FOLLOWER, 10);
    context.leadership.follow(C, 2);
    assertState(SERVING);
  }

  @Test
  void state_partitioned_isNotReadyUntilItHasCaughtUpAgain() {
    serve();
    context.leadership.follow(null, 1);
    timesOut(A, C);
    assertState(FAILOVER);
    assertStateAfter(10, NO_QUORUM);
    assertStateAfter(3_600, NO_QUORUM);

    context.leadership.follow(A, 1);
    responds(A, Role.LEADER, 99);
    assertState(CATCHING_UP);
  }

  @Test
  void state_receivesHeartbeatsButCannotReachTheLeader_isDisconnected() {
    serve();
    timesOut(A);
    assertState(FAILOVER);
    assertStateAfter(10, DISCONNECTED);
    assertThat(readiness.health().reason()).contains("timed out");
  }

  @Test
  void state_otherVotersAreNotStartedYet_isReadyAfter30Seconds() {
    responds(A, Role.FOLLOWER, 0);
    notRunning(C);
    assertStateAfter(29, NO_QUORUM);
    assertStateAfter(1, AWAITING_VOTERS);
    assertThat(readiness.health().healthy()).isFalse();
  }

  @Test
  void state_onlyTheSidecarsOfOtherVotersAreStarted_isReadyAfter30Seconds() {
    timesOut(A, C);
    context.calls.behindProxy.addAll(List.of(A, C));
    assertStateAfter(29, NO_QUORUM);
    assertStateAfter(1, AWAITING_VOTERS);
  }

  @Test
  void state_sidecarsCloseConnectionsAfterItHasServed_mayBePartitionedAndStaysUnready() {
    serve();
    context.leadership.follow(null, 1);
    timesOut(A, C);
    context.calls.behindProxy.addAll(List.of(A, C));
    assertState(FAILOVER);
    assertStateAfter(3_600, NO_QUORUM);
  }

  @Test
  void state_otherVotersTimeOutSinceTheStart_isReadyAfterFiveMinutes() {
    timesOut(A, C);
    assertStateAfter(299, NO_QUORUM);
    assertStateAfter(1, AWAITING_VOTERS);
  }

  @Test
  void state_otherVotersHaveStopped_isReadyAgainAfterFiveMinutes() {
    serve();
    context.leadership.follow(null, 1);
    notRunning(A, C);
    assertState(FAILOVER);
    assertStateAfter(299, NO_QUORUM);
    assertStateAfter(1, AWAITING_VOTERS);
  }

  @Test
  void state_neverVotes_doesNotWaitForVotersToBeStarted() {
    readiness = new Readiness(context.with(o -> o.join("a=h:1").neverVotes()), prober, own);
    notRunning(A, C);
    assertStateAfter(3_600, NO_QUORUM);
  }

  @Test
  void state_certificateIsRejected_isNeverReady() {
    notRunning(A);
    timesOut(C);
    own.isRejected = true;
    assertStateAfter(3_600, REJECTED);
  }

  @Test
  void state_justStartedBesideALeader_isDisconnectedOnlyAfterTheGracePeriod() {
    responds(A, Role.LEADER, 5);
    assertStateAfter(9, JOINING);
    assertStateAfter(1, DISCONNECTED);
  }

  @Test
  void state_anotherMemberLeads_waitsForIt() {
    responds(A, Role.LEADER, 5);
    notRunning(C);
    assertStateAfter(3_600, DISCONNECTED);
  }

  @Test
  void state_onlyAnotherFollowerReachesTheLeader_isDisconnectedUntilThatLosesItToo() {
    own.withData = Set.of(A, C);
    timesOut(A);
    followerReports(C, SERVING);
    assertStateAfter(9, ELECTING);
    assertStateAfter(1, DISCONNECTED);

    followerReports(C, DISCONNECTED);
    assertState(ELECTING);
  }

  private void followerReports(MemberId id, MemberState state) {
    responds(
        id,
        new ReportResponse(
            FakeHealth.report(Role.FOLLOWER, 5, 0), false, false, Optional.of(state)));
  }

  /** Starting more members would not help, and stopping one could destroy the last copy. */
  @Test
  void state_allVotersRespondWithoutALeader_isNeverReady() {
    responds(A, Role.FOLLOWER, 5);
    responds(C, Role.FOLLOWER, 5);
    own.withData = Set.of(A, C);
    assertStateAfter(3_600, ELECTING);

    own.withData = Set.of(A);
    assertState(NO_QUORUM);
  }

  @Test
  void state_isToBeTheThirdVoter_waitsForTheVote() {
    table(false, A, C);
    leaderCanLose(0);
    follow();
    assertState(AWAITING_VOTE);

    table(true, A, C);
    assertState(SERVING);
  }

  /** Replication catches it up before its peers detect the new incarnation. */
  @Test
  void state_hasLostItsData_waitsUntilItIsReadmittedAndVotes() {
    members.begin(77);
    MemberTable before =
        MemberTable.EMPTY.begin(
            1,
            new MemberChange.Bootstrap(
                Stream.of(A, B, C).map(id -> new MemberEntry(id, id + ":1", true)).toList(), 7));
    members.follow(new MemberTableHolder(before));
    leaderCanLose(0);
    follow();
    assertState(JOINING);

    MemberTable back = before.begin(2, new MemberChange.Renew(B, 77)).settle(2, true);
    members.follow(new MemberTableHolder(back));
    assertState(AWAITING_VOTE);
    assertThat(new Readiness(context.get(), prober, own).state()).isEqualTo(AWAITING_VOTE);

    members.follow(
        new MemberTableHolder(back.begin(3, new MemberChange.Promote(B)).settle(3, true)));
    assertState(SERVING);
  }

  @Test
  void state_learnerBesideHealthyVoters_isReadyAndStaysSoWhenOneFails() {
    table(false, A, C, D);
    follow();
    assertState(CATCHING_UP);

    leaderCanLose(1);
    assertState(SERVING);

    leaderCanLose(0);
    assertState(SERVING);
  }

  @Test
  void state_newLearnerWhileAVoterIsDown_waitsUntilThatVoterIsGone() {
    table(false, A, C, D);
    leaderCanLose(0);
    follow();
    assertState(REPLACING_VOTER);

    table(true, A, C, D);
    leaderCanLose(0);
    assertState(REPLACING_VOTER);

    table(true, A, C);
    assertState(SERVING);
  }

  @Test
  void state_newLearnerWhileAutopilotIsHeld_doesNotWait() {
    table(false, A, C, D);
    leaderCanLose(0, A);
    serve();
  }

  @Test
  void state_notAdmitted_isNeverReady() {
    FakeContext joining =
        new FakeContext(Members.joining("c", MemberId.of("x"), "h:9", Map.of(A, "h:1")));
    Readiness newcomer = new Readiness(joining.get(), prober, own);
    joining.ticker.advance(Duration.ofHours(1));
    assertThat(newcomer.state()).isEqualTo(JOINING);

    joining.leadership.follow(A, 1);
    assertThat(newcomer.state()).isEqualTo(JOINING);
  }

  /** It contacts a bare address, so it knows no leader itself. */
  @Test
  void state_leaderHasNotAdmittedIt_waits() {
    notRunning(A, C);
    own.isWaiting = true;
    assertStateAfter(60, JOINING);
  }

  @Test
  void await_notReady_throwsTheReason() {
    assertThatThrownBy(() -> readiness.await(Duration.ZERO, readiness::health))
        .hasMessageContaining(NO_QUORUM.description());

    context.leadership.lead(1);
    own.failure = new StorageException("the disk is full", null);
    assertState(STOPPED);
    assertThatThrownBy(() -> readiness.await(Duration.ofMinutes(5), readiness::health))
        .isSameAs(own.failure);
  }
}
