package io.replistore.raft.internal.data.propose;

import static io.replistore.raft.internal.data.propose.ProposerFixture.COMMAND;
import static io.replistore.raft.internal.data.propose.ProposerFixture.COMMITTED;
import static io.replistore.raft.internal.data.propose.ProposerFixture.OTHER;
import static io.replistore.raft.internal.data.propose.ProposerFixture.OUTCOME;
import static io.replistore.raft.internal.data.propose.ProposerFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.internal.common.memory.ByteBudget;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Failure;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.WriteObstacle;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.common.wire.EncodedCommand;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RaftProposerTest {
  private final ProposerFixture fixture = new ProposerFixture();
  private final ManualTicker ticker = fixture.ticker;
  private final LeaderTracker leadership = fixture.leadership;
  private final FakePort port = fixture.port;
  private final FakeCalls calls = fixture.calls;
  private final RaftProposer proposer = fixture.proposer;

  private CompletableFuture<Outcome> proposeAsLeader() {
    return proposer
        .proposeAsLeader(List.of(EncodedCommand.of(COMMAND, CommandCodec.encode(COMMAND))), TIMEOUT)
        .get(0);
  }

  @Test
  void propose_commandOfALeader_isNeverSent() {
    leadership.follow(OTHER, 3);

    assertThat(
            Failure.of(
                proposer.propose(new Proposal(new Command.LeaseCheckpoint(List.of()), TIMEOUT))))
        .isInstanceOf(InternalErrorException.class);
    assertThat(calls.calls).isEmpty();
  }

  @Test
  void propose_asLeader_isAppendedLocallyWithTheTerm() {
    leadership.lead(7);
    CompletableFuture<Outcome> future = fixture.propose();

    assertThat(port.lastProposal().term()).isEqualTo(7);
    assertThat(CommandCodec.decode(port.lastProposal().command()).command()).isEqualTo(COMMAND);
    assertThat(future).isNotDone();

    port.lastProposal().applied(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void propose_asFollower_isForwardedWithTheRemainingTimeout() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();

    assertThat(calls.last().target()).isEqualTo(OTHER);
    assertThat(calls.last().kind()).isEqualTo(PeerCall.PROPOSE);
    assertThat(calls.last().timeout()).isEqualTo(TIMEOUT);

    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_leaderIsAhead_respondsOnceAppliedLocally() {
    leadership.follow(OTHER, 3);
    Outcome ahead = ProposerFixture.outcomeAt(FakeContext.REVISION + 1);
    CompletableFuture<Outcome> future = fixture.propose();
    CompletableFuture<Outcome> next = fixture.propose();

    calls.calls.get(0).done(ahead);

    assertThat(future).isNotDone();
    assertThat(Failure.of(fixture.propose())).isInstanceOf(OverloadedException.class);
    fixture.context.gate.reached(FakeContext.REVISION + 1);
    assertThat(future).isCompletedWithValue(ahead);
    calls.last().done(ahead);
    assertThat(next).isCompletedWithValue(ahead);
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void propose_localApplyIsDelayed_stillSendsTheNext() {
    leadership.follow(OTHER, 3);
    RaftProposer busy = fixture.newProposer(3);
    for (int i = 0; i < 3; i++) {
      assertThat(busy.propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    }

    calls.last().done(ProposerFixture.outcomeAt(FakeContext.REVISION + 1));
    assertThat(calls.calls).hasSize(2);
    ticker.advance(ForwardQueue.UNREPORTED_MAX);

    assertThat(calls.calls).hasSize(3);
  }

  @Test
  void propose_responseHasACommitIndex_passesItToTheNode() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    CommitPoint commit = new CommitPoint(41, 3);
    RpcCodec.Payload outcome = new RpcCodec.Payload(OutcomeCodec.encode(OUTCOME));
    byte[] sent = RpcCodec.encode(new RpcCodec.Response.Done(outcome, commit));

    calls.last().response().complete(RpcCodec.decodeResponse(sent));

    assertThat(port.commits).containsExactly(commit);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_notAppliedLocallyInTime_isIndeterminate() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    ticker.advance(Duration.ofSeconds(3));
    calls.last().done(ProposerFixture.outcomeAt(FakeContext.REVISION + 1));

    ticker.advance(Duration.ofMillis(1999));
    assertThat(future).isNotDone();
    ticker.advance(Duration.ofMillis(1));
    assertThat(Failure.of(future))
        .isInstanceOf(IndeterminateException.class)
        .hasMessageContaining("did not apply it before the timeout");
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void propose_withoutLeader_waitsForOne() {
    CompletableFuture<Outcome> future = fixture.propose();
    ticker.advance(Duration.ofSeconds(2));
    assertThat(future).isNotDone();

    leadership.follow(OTHER, 3);
    assertThat(calls.last().timeout()).isEqualTo(Duration.ofSeconds(3));
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_leaderIsStillApplying_isIndeterminateWithoutANoLeaderCause() {
    leadership.lead(7);
    CompletableFuture<Outcome> future = fixture.propose();
    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));

    assertThat(Failure.of(future))
        .isInstanceOf(IndeterminateException.class)
        .hasMessageContaining("was proposed")
        .hasNoCause();
  }

  @Test
  void propose_noLeaderInTime_isCertainlyNotApplied() {
    CompletableFuture<Outcome> future = fixture.propose();
    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));

    assertThat(Failure.of(future)).isInstanceOf(NoLeaderException.class);
    leadership.lead(3);
    assertThat(port.proposals).isEmpty();
  }

  /** Once in the log, it would stop every member, again on each restart. */
  @Test
  void propose_undecodableCommand_isRejectedBeforeTheLog() {
    Command unreadable =
        new Command.BeginMemberChange(1, new MemberChange.AddLearner(OTHER, "no address"));
    leadership.lead(7);

    assertThat(Failure.of(proposer.propose(new Proposal(unreadable, TIMEOUT))))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("BeginMemberChange, malformed address");
    assertThat(Failure.of(proposer.proposeInTerm(unreadable, 7, TIMEOUT)))
        .isInstanceOf(InvalidArgumentException.class);
    assertThat(port.proposals).isEmpty();
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void propose_severalCommands_haveDistinctRequestIds() {
    leadership.lead(3);
    fixture.proposeTwo();
    RequestId first = CommandCodec.decode(port.proposals.get(0).command()).requestId();
    port.proposals.get(0).applied(OUTCOME);
    RequestId second = CommandCodec.decode(port.proposals.get(1).command()).requestId();

    assertThat(first.afterIndex()).isEqualTo(COMMITTED);
    assertThat(second).isEqualTo(new RequestId(first.session(), first.sequence() + 1, COMMITTED));
    assertThat(fixture.newProposer(2).propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    assertThat(CommandCodec.decode(port.lastProposal().command()).requestId().session())
        .isNotEqualTo(first.session());
  }

  @Test
  void propose_leaderRejects_failsWithItsReason() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls.last().response().complete(new RpcCodec.Response.Failed(new NoSpaceException(2, 1)));

    assertThat(Failure.of(future)).isInstanceOf(NoSpaceException.class);
  }

  @Test
  void proposeInTerm_tooManyPending_isStillProposed() {
    leadership.lead(3);
    fixture.proposeTwo();
    int before = port.proposals.size();

    CompletableFuture<Outcome> ofTheMember = fixture.proposer.proposeInTerm(COMMAND, 3, TIMEOUT);

    assertThat(ofTheMember).isNotDone();
    assertThat(port.proposals).hasSize(before + 1);
  }

  @Test
  void propose_tooManyBytesPending_rejectsOnlyLargeCommandsUntilOneCompletes() {
    leadership.lead(3);
    RaftProposer small = fixture.newProposerOfBytes(5L * ByteBudget.SMALL_BYTES);
    CompletableFuture<Outcome> larger =
        small.propose(new Proposal(put(6 * ByteBudget.SMALL_BYTES), TIMEOUT));
    assertThat(larger).isNotDone(); // a single command always fits
    assertThat(Failure.of(small.propose(new Proposal(put(2 * ByteBudget.SMALL_BYTES), TIMEOUT))))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContainingAll("memoryBytes", "was not applied", "reduce concurrency");
    assertThat(small.propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    assertThat(small.pendingCount()).isEqualTo(2);

    port.proposals.get(0).applied(OUTCOME);

    assertThat(larger).isCompletedWithValue(OUTCOME);
    assertThat(small.propose(new Proposal(put(2 * ByteBudget.SMALL_BYTES), TIMEOUT))).isNotDone();
    assertThat(small.propose(new Proposal(put(2 * ByteBudget.SMALL_BYTES), TIMEOUT))).isNotDone();
  }

  private static Command put(int bytes) {
    return new Command.Put(
        new Op.Put(Bytes.utf8("k"), Bytes.of(new byte[bytes]), PutOptions.DEFAULT), 0);
  }

  @Test
  void propose_tooManyPending_isRejectedUntilOneCompletes() {
    leadership.lead(3);
    fixture.proposeTwo();
    assertThat(Failure.of(fixture.propose())).isInstanceOf(OverloadedException.class);

    port.lastProposal().applied(OUTCOME);
    assertThat(fixture.propose()).isNotDone();
  }

  @Test
  void close_failsEachPendingProposalAccordingToItsState() {
    CompletableFuture<Outcome> waiting = fixture.propose();
    leadership.lead(3);
    CompletableFuture<Outcome> submitted = fixture.propose();
    port.proposals.get(0).listener().onNotProposed(null);
    proposer.close(new StoreClosedException());

    assertThat(Failure.of(waiting)).isInstanceOf(StoreClosedException.class);
    assertThat(Failure.of(submitted)).isInstanceOf(IndeterminateException.class);
    assertThat(Failure.of(fixture.propose())).isInstanceOf(StoreClosedException.class);
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void close_becauseOfCorruption_rejectsNewProposalsWithThatCause() {
    proposer.close(new CorruptionException("broken"));

    assertThat(Failure.of(fixture.propose())).isInstanceOf(CorruptionException.class);
  }

  @Test
  void proposeAsLeader_closed_redirectsTheFollowerToTheNextLeader() {
    leadership.lead(1);
    proposer.close(new StoreClosedException());

    assertThat(Failure.of(proposeAsLeader())).isInstanceOf(NotLeaderSignal.class);
  }

  @Test
  void proposeAsLeader_notLeader_failsImmediately() {
    leadership.follow(OTHER, 3);

    assertThat(Failure.of(proposeAsLeader())).isInstanceOf(NotLeaderSignal.class);
  }

  @Test
  void proposeAsLeader_losesLeadershipBeforeTheAppend_reportsIt() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = proposeAsLeader();
    port.lastProposal().listener().onNotProposed(null);

    assertThat(Failure.of(future)).isInstanceOf(NotLeaderSignal.class);
  }

  @Test
  void proposeAsLeader_unknown_isLeftToTheFollower() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = proposeAsLeader();
    port.lastProposal().listener().onUnknown("lost");

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void proposeAsLeader_forgotten_isLeftToTheFollower() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = proposeAsLeader();
    port.lastProposal().applied(new Outcome.Forgotten(7));

    assertThat(future).isCompletedWithValue(new Outcome.Forgotten(7));
  }

  @Test
  void proposeInTerm_unknown_isIndeterminateAndNotRepeated() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = proposer.proposeInTerm(COMMAND, 3, TIMEOUT);
    assertThat(CommandCodec.decode(port.lastProposal().command()).requestId()).isNull();
    port.lastProposal().listener().onUnknown("lost");
    ticker.advance(Duration.ofSeconds(1));

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
    assertThat(port.proposals).hasSize(1);
  }

  @Test
  void proposeInTerm_laterTerm_neverReachesTheLog() {
    leadership.lead(4);

    assertThat(Failure.of(proposer.proposeInTerm(COMMAND, 3, TIMEOUT)))
        .isInstanceOf(NotLeaderSignal.class);
    assertThat(port.proposals).isEmpty();
  }

  @Test
  void propose_spaceIsBeingFreed_waitsWithHalfOfThePlacesAndTimesOutWithTheCause() {
    leadership.lead(3);
    NoSpaceException full = new NoSpaceException("the disk is full", 1, 1);
    Command large = put(100);
    proposer.admitBy(command ->
        command.equals(large) ? Optional.of(new WriteObstacle(full, true)) : Optional.empty());

    CompletableFuture<Outcome> waiting = proposer.propose(new Proposal(large, TIMEOUT));
    assertThat(Failure.of(proposer.propose(new Proposal(large, TIMEOUT))))
        .isInstanceOf(OverloadedException.class);
    CompletableFuture<Outcome> admitted = fixture.propose();
    port.lastProposal().applied(OUTCOME);
    assertThat(admitted).isCompletedWithValue(OUTCOME);
    assertThat(waiting).isNotDone();

    ticker.advance(TIMEOUT.plus(MemberClock.GRACE).minusNanos(1));
    assertThat(waiting).isNotDone();
    ticker.advance(Duration.ofNanos(1));
    assertThat(Failure.of(waiting)).isSameAs(full);
  }
}
