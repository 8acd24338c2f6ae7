package io.replistore.raft.internal.control.membership.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.FakeProcedures;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.MemberChangeCodec.Request;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.control.health.FakeHealth;
import io.replistore.raft.internal.data.propose.NoClock;
import io.replistore.raft.internal.data.propose.RaftProposer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a learner may be promoted: a is the sole voter, b is a learner. */
class MembershipLeaderTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId D = MemberId.of("d");
  private static final MemberChange.AddLearner D_AT_B = new MemberChange.AddLearner(D, "h:2");
  private static final long COMMITTED = 100;

  private final Members members = new Members("c", A, Map.of(A, "h:1"));
  private final FakeContext context = new FakeContext(members);
  @RegisterExtension final FakeProcedures procedures = new FakeProcedures(context.ticker);
  private final FakePort port = new FakePort();
  private final FakeCalls calls = context.calls;
  private final Prober prober = FakeHealth.prober(context.get(), () -> COMMITTED);
  private boolean sendsSnapshot;
  private CompletableFuture<Void> barrier = CompletableFuture.completedFuture(null);
  private final MembershipLeader leader =
      new MembershipLeader(
          context.get(),
          procedures.get(),
          new RaftProposer(
              context.get(), port, new NoClock(), () -> COMMITTED, context.readYourWrites()),
          timeout -> barrier,
          prober,
          new Control());

  private final class Control implements ReplicationControl {
    @Override
    public long lastMissingAt(MemberId id) {
      return 0;
    }

    @Override
    public boolean isSendingSnapshot(MemberId id) {
      return sendsSnapshot;
    }

    @Override
    public boolean restart(MemberId id) {
      throw new AssertionError("not requested");
    }

    @Override
    public boolean transfer() {
      throw new AssertionError("not requested");
    }
  }

  private final MemberTableHolder holder =
      new MemberTableHolder(
          MemberTable.EMPTY
              .begin(1, new MemberChange.Bootstrap(List.of(new MemberEntry(A, "h:1", true)), 7))
              .begin(2, new MemberChange.AddLearner(B, "h:2"))
              .settle(2, true));

  @BeforeEach
  void lead() {
    members.follow(holder);
    context.leadership.lead(1);
  }

  /** Lets {@code request} run until it waits or ends. */
  private CompletableFuture<MemberTable> run(CompletableFuture<MemberTable> request) {
    procedures.run();
    return request;
  }

  /** Requests the promotion of b, which reports that it has applied {@code index}. */
  private CompletableFuture<MemberTable> promote(long index) {
    CompletableFuture<MemberTable> promoted =
        run(leader.change(new Request(3, new MemberChange.Promote(B)), Duration.ofSeconds(5)));
    respondAll(index);
    return promoted;
  }

  private void respondAll(long index) {
    // It is queried once for its progress and once for its availability as a voter.
    for (int requested = 0; requested < calls.calls.size(); requested++) {
      respond(requested, index);
    }
  }

  private void respond(int requested, long index) {
    byte[] response =
        HealthCodec.encode(
            new ReportResponse(FakeHealth.report(index, index), false, false, Optional.empty()));
    calls
        .calls
        .get(requested)
        .response()
        .complete(new RpcCodec.Response.Done(new RpcCodec.Payload(response)));
    procedures.run();
  }

  @Test
  void promote_has90PercentOfTheLog_starts() {
    assertThat(promote(90)).isNotDone();
    assertThat(port.proposals).hasSize(1);
  }

  @Test
  void promote_unknownToADeposedLeader_isLeftToTheNextOne() {
    barrier = CompletableFuture.failedFuture(new UnavailableException("no quorum confirms it"));

    assertThat(promoteUnknown())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(NotLeaderSignal.class);
  }

  /** Format 1 would ignore the pause. */
  @Test
  void change_beforeTheMigrationFromFormat1_isRetried() {
    publish(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(holder.table().members())));

    assertThat(run(leader.change(new MemberChange.Hold(A, true))))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(NotLeaderSignal.class);
    assertThat(port.proposals).isEmpty();
  }

  @Test
  void promote_unknownToAConfirmedLeader_isRejected() {
    assertThat(promoteUnknown())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(MemberNotFoundException.class);
  }

  private CompletableFuture<MemberTable> promoteUnknown() {
    Request request =
        new Request(ChangeNumbers.ofApplication(), new MemberChange.Promote(MemberId.of("x")));
    return run(leader.change(request, Duration.ofSeconds(5)));
  }

  @Test
  void promote_hasLessOfTheLog_isRejected() {
    assertThat(promote(89)).isCompletedExceptionally();
    assertThat(port.proposals).isEmpty();
  }

  @Test
  void promote_isReceivingASnapshot_isRejected() {
    sendsSnapshot = true;

    assertThat(promote(99))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(LearnerNotReadyException.class);
    assertThat(port.proposals).isEmpty();
  }

  /** The last entry is always excused, because a learner applies it after the leader. */
  @ParameterizedTest
  @CsvSource({"2, 1", "5, 4", "99, 89", "199, 179", "1000, 900"})
  void isReady_atAnyIndex_needsNineTenthsOfTheLog(long leaderIndex, long needed) {
    assertThat(MembershipLeader.isReady(needed, leaderIndex)).isTrue();
    assertThat(MembershipLeader.isReady(needed - 1, leaderIndex)).isFalse();
  }

  private void publish(MemberTable table) {
    holder.publish(table);
    leader.wake();
    procedures.run();
  }

  /** The leader may only now have detected that b was opened after it was added. */
  @Test
  void promote_automaticChangeIsPending_waitsForIt() {
    long own = ChangeNumbers.ofLeader();
    publish(holder.table().begin(own, new MemberChange.Renew(B, 7)));
    CompletableFuture<MemberTable> promoted = promote(90);
    assertThat(port.proposals).isEmpty();

    publish(holder.table().settle(own, true));
    respondAll(90);

    assertThat(promoted).isNotDone();
    assertThat(port.proposals).hasSize(1);
  }

  @Test
  void promote_anotherChangeWasRequested_isRejected() {
    long other = ChangeNumbers.ofApplication();
    publish(holder.table().begin(other, new MemberChange.Remove(B)));

    assertThat(promote(90))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(MembershipChangeInProgressException.class);
  }

  /** A retry of the removal of b, which has been begun. */
  private CompletableFuture<MemberTable> awaitRemoval() {
    publish(holder.table().begin(4, new MemberChange.Remove(B)));
    return remove("b");
  }

  @Test
  void change_isPending_returnsTheTableOnceSettled() {
    CompletableFuture<MemberTable> removed = awaitRemoval();
    assertThat(removed).isNotDone();

    publish(holder.table().settle(4, true));

    assertThat(removed).isCompletedWithValue(holder.table());
    assertThat(port.proposals).isEmpty();
  }

  @Test
  void change_isNotSettledInTime_isIndeterminate() {
    CompletableFuture<MemberTable> removed = awaitRemoval();

    procedures.advance(Duration.ofSeconds(5));

    assertIndeterminate(removed, "did not finish in time");
  }

  @Test
  void change_leadershipIsLost_isIndeterminate() {
    CompletableFuture<MemberTable> removed = awaitRemoval();

    context.leadership.stopLeading();
    leader.wake();

    assertIndeterminate(removed, "leadership was lost");
  }

  private void assertIndeterminate(CompletableFuture<MemberTable> request, String reason) {
    assertThat(run(request))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(IndeterminateException.class)
        .withMessageContaining(reason);
  }

  /** Of the four remaining voters, this member and two others suffice; the last may be slow. */
  @Test
  void remove_majorityResponds_startsWithoutTheRest() {
    bootstrap("a", "b", "c", "d", "e");

    CompletableFuture<MemberTable> removed = remove("e");

    assertThat(calls.calls)
        .hasSize(3)
        .allMatch(call -> call.timeout().equals(Duration.ofSeconds(2)));
    respond(0, COMMITTED);
    assertThat(port.proposals).isEmpty();
    respond(1, COMMITTED);
    assertThat(port.proposals).hasSize(1);
    assertThat(removed).isNotDone();
  }

  private void bootstrap(String... voters) {
    List<MemberEntry> founders =
        Stream.of(voters)
            .map(name -> new MemberEntry(MemberId.of(name), name + ":1", true))
            .toList();
    publish(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(founders, 7)));
  }

  private CompletableFuture<MemberTable> remove(String name) {
    MemberChange change = new MemberChange.Remove(MemberId.of(name));
    return run(leader.change(new Request(4, change), Duration.ofSeconds(5)));
  }

  /** It responds, but cannot contribute to a commit. */
  @Test
  void remove_majorityNeedsAVoterThatHasLostItsData_isRejected() {
    bootstrap("a", "b", "c");
    prober.known().onHeader(B, FakeHealth.header(false), Optional.empty());

    CompletableFuture<MemberTable> removed = remove("c");
    respondAll(0);

    assertThat(removed)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(QuorumAtRiskException.class);
    assertThat(port.proposals).isEmpty();
  }

  /** The remaining voter would be a quorum, but only the old directory could commit the change. */
  @Test
  void renew_oneOfTwoVoters_isRejected() {
    bootstrap("a", "b");

    assertThat(run(leader.change(new MemberChange.Renew(B, 7))))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(QuorumAtRiskException.class);
    assertThat(port.proposals).isEmpty();
  }

  @Test
  void renew_oneOfThreeVoters_startsOnceTheThirdResponds() {
    bootstrap("a", "b", "c");

    CompletableFuture<MemberTable> renewed = run(leader.change(new MemberChange.Renew(B, 7)));

    assertThat(port.proposals).isEmpty();
    respondAs(MemberId.of("c"), true);
    assertThat(port.proposals).hasSize(1);
    assertThat(renewed).isNotDone();
  }

  /** The leader has admitted d at the address of the voter b. */
  private CompletableFuture<MemberTable> admitAtAddressOfB() {
    List<MemberEntry> founders =
        List.of(new MemberEntry(A, "h:1", true), new MemberEntry(B, "h:2", true));
    publish(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(founders, 5)));
    return run(leader.admit(D_AT_B));
  }

  private void respondAs(MemberId requested, boolean isThere) {
    for (FakeCalls.Call call : List.copyOf(calls.calls)) {
      if (call.target().equals(requested) && isThere) {
        respond(calls.calls.indexOf(call), COMMITTED);
      } else if (call.target().equals(requested)) {
        call.response().completeExceptionally(new TimeoutException());
        procedures.run();
      }
    }
  }

  private MemberChange proposed() {
    byte[] entry = port.lastProposal().command();
    return CommandCodec.decodeEntry(entry).commands().get(0).command()
            instanceof Command.BeginMemberChange begin
        ? begin.change()
        : null;
  }

  @Test
  void admit_unresponsiveVoterHadTheAddress_losesItAndKeepsItsVote() {
    CompletableFuture<MemberTable> taken = admitAtAddressOfB();
    respondAs(B, false);
    assertThat(port.proposals).as("its absence is not detected yet").isEmpty();
    respondAs(D, true);

    publish(holder.table().begin(ChangeNumbers.ofLeader(), proposed()));
    assertThat(holder.table().get(B)).contains(new MemberEntry(B, "b.invalid.:1", true));
    assertThat(taken).isNotDone();
  }

  @Test
  void admit_voterWithTheAddressResponds_isRejected() {
    CompletableFuture<MemberTable> taken = admitAtAddressOfB();
    respondAs(B, true);
    respondAs(D, true);

    assertThat(taken)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(MemberExistsException.class);
    assertThat(port.proposals).isEmpty();
  }

  @Test
  void admit_newcomerDoesNotRespond_isRejected() {
    CompletableFuture<MemberTable> taken = admitAtAddressOfB();
    respondAs(B, false);
    respondAs(D, false);

    assertThat(taken).isCompletedExceptionally();
    assertThat(port.proposals).isEmpty();
  }
}
