package io.replistore.raft.internal.data.propose;

import static io.replistore.raft.internal.data.propose.ProposerFixture.COMMAND;
import static io.replistore.raft.internal.data.propose.ProposerFixture.OTHER;
import static io.replistore.raft.internal.data.propose.ProposerFixture.OUTCOME;
import static io.replistore.raft.internal.data.propose.ProposerFixture.THIRD;
import static io.replistore.raft.internal.data.propose.ProposerFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.common.context.Failure;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Batching of commands on a busy member. */
class RaftProposerBatchTest {
  private final ProposerFixture fixture = new ProposerFixture();
  private final ManualTicker ticker = fixture.ticker;
  private final LeaderTracker leadership = fixture.leadership;
  private final FakePort port = fixture.port;
  private final FakeCalls calls = fixture.calls;
  private final RaftProposer busy = fixture.newProposer(100);

  /** Proposes two commands, which make the next ones wait, and then {@code more}. */
  private List<CompletableFuture<Outcome>> proposeTwoAnd(int more) {
    assertThat(busy.propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    assertThat(busy.propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    return IntStream.range(0, more)
        .mapToObj(i -> busy.propose(new Proposal(COMMAND, TIMEOUT)))
        .toList();
  }

  @Test
  void propose_asABusyLeader_waitingCommandsShareTheNextEntry() {
    leadership.lead(3);
    List<CompletableFuture<Outcome>> futures = proposeTwoAnd(2);
    assertThat(port.proposals).hasSize(2);
    port.proposals.get(0).applied(OUTCOME);

    assertThat(port.proposals).hasSize(3);
    assertThat(CommandCodec.decodeEntry(port.lastProposal().command()).commands()).hasSize(2);
    Outcome rejected = new Outcome.Rejected(new NoSpaceException(2, 1));
    port.lastProposal().applied(OUTCOME, rejected);
    assertThat(futures.get(0)).isCompletedWithValue(OUTCOME);
    assertThat(futures.get(1)).isCompletedWithValue(rejected);
  }

  @Test
  void propose_callersProposeAgainWhenNotified_allShareTheNextEntry() {
    leadership.lead(3);
    assertThat(busy.propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    proposeInALoop();
    IntStream.range(0, 3).forEach(i -> proposeInALoop());
    port.lastProposal().applied(OUTCOME);
    assertThat(CommandCodec.decodeEntry(port.lastProposal().command()).commands()).hasSize(4);

    port.lastProposal().applied(OUTCOME, OUTCOME, OUTCOME, OUTCOME);
    assertThat(CommandCodec.decodeEntry(port.lastProposal().command()).commands()).hasSize(4);
  }

  /** A closed-loop caller. */
  private void proposeInALoop() {
    var _ = busy.propose(new Proposal(COMMAND, TIMEOUT)).thenRun(() -> proposeInALoop());
  }

  @Test
  void propose_asABusyFollower_waitingCommandsShareAMessageAndHaveOwnResponses() {
    leadership.follow(OTHER, 3);
    List<CompletableFuture<Outcome>> futures = proposeTwoAnd(4);
    assertThat(calls.calls).hasSize(2);
    calls.last().done(OUTCOME);

    assertThat(calls.calls).hasSize(3);
    assertThat(calls.last().kind()).isEqualTo(PeerCall.PROPOSE_ALL);
    List<byte[]> sent = RpcCodec.decodeAll(calls.last().payload());
    calls
        .last()
        .doneAll(
            new RpcCodec.Response.Done(new RpcCodec.Payload(OutcomeCodec.encode(OUTCOME))),
            new RpcCodec.Response.Failed(new NoSpaceException(2, 1)),
            new RpcCodec.Response.Failed(new IndeterminateException("too long")),
            new RpcCodec.Response.NotLeader());

    assertThat(futures.get(0)).isCompletedWithValue(OUTCOME);
    assertThat(Failure.of(futures.get(1))).isInstanceOf(NoSpaceException.class);
    ticker.advance(Duration.ofMillis(5));
    // A command with an unknown outcome is retried alone.
    assertThat(calls.calls.stream().skip(3))
        .anySatisfy(call -> assertThat(call.payload()).isEqualTo(sent.get(2)));
    assertThat(futures.get(2)).isNotDone();
    assertThat(futures.get(3)).isNotDone();
  }

  @Test
  void propose_followerAppliesTheBatchBeforeTheResponse_eachGetsItsOwnOutcome() {
    List<CompletableFuture<Outcome>> futures = forwardInOneMessage(COMMAND, COMMAND);
    Outcome rejected = new Outcome.Rejected(new NoSpaceException(2, 1));

    applyLocally(1, rejected);
    applyLocally(1, OUTCOME); // a second copy in the log
    assertThat(futures).noneMatch(CompletableFuture::isDone);
    applyLocally(0, OUTCOME);

    assertThat(futures.get(0)).isCompletedWithValue(OUTCOME);
    assertThat(futures.get(1)).isCompletedWithValue(rejected);
    assertThat(waiterOf(0)).isNull();
    assertThat(waiterOf(1)).isNull();
  }

  @Test
  void propose_followerAppliesOnlyPartOfTheBatch_takesTheResponse() {
    List<CompletableFuture<Outcome>> futures = forwardInOneMessage(COMMAND, COMMAND);
    applyLocally(0, OUTCOME);
    applyLocally(1, new Outcome.Forgotten(50));
    assertThat(futures).noneMatch(CompletableFuture::isDone);

    RpcCodec.Response done =
        new RpcCodec.Response.Done(new RpcCodec.Payload(OutcomeCodec.encode(OUTCOME)));
    calls.last().doneAll(done, done);

    assertThat(futures).allSatisfy(future -> assertThat(future).isCompletedWithValue(OUTCOME));
    assertThat(waiterOf(0)).isNull();
    assertThat(waiterOf(1)).isNull();
  }

  @Test
  void propose_batchWithARevocation_waitsForTheResponse() {
    assertThat(forwardInOneMessage(COMMAND, new Command.LeaseRevoke(LeaseId.of(7), KeyRange.all())))
        .hasSize(2);

    assertThat(waiterOf(0)).isNull();
    assertThat(waiterOf(1)).isNull();
  }

  /** Of the 100 pending requests, a 32nd may have ended without a response. */
  @Test
  void propose_leaderDoesNotRespond_fewWritesEndBeforeItDoes() {
    leadership.follow(OTHER, 3);
    for (int i = 0; i < 3; i++) {
      assertThat(forwardAndApply(COMMAND)).isDone();
    }
    assertThat(forwardAndApply(COMMAND)).isNotDone();

    calls.calls.get(0).done(OUTCOME);

    assertThat(forwardAndApply(COMMAND)).isDone();
  }

  @Test
  void propose_leaderDoesNotRespond_oneLargeWriteEndsBeforeItDoes() {
    leadership.follow(OTHER, 3);
    Bytes value = Bytes.of(new byte[Batcher.BYTES_MAX]);
    Command large = new Command.Put(new Op.Put(Bytes.utf8("k"), value, PutOptions.DEFAULT), 0);
    assertThat(forwardAndApply(large)).isDone();
    CompletableFuture<Outcome> second = forwardAndApply(large);
    assertThat(second).isNotDone();

    List.copyOf(calls.calls).forEach(call -> call.done(OUTCOME));

    assertThat(second).isCompletedWithValue(OUTCOME);
    assertThat(forwardAndApply(large)).isDone();
  }

  private CompletableFuture<Outcome> forwardAndApply(Command command) {
    CompletableFuture<Outcome> future = busy.propose(new Proposal(command, TIMEOUT));
    Objects.requireNonNull(waiterOf(calls.last().payload())).onApplied(OUTCOME);
    return future;
  }

  private List<CompletableFuture<Outcome>> forwardInOneMessage(Command... commands) {
    leadership.follow(OTHER, 3);
    assertThat(proposeTwoAnd(0)).isEmpty();
    List<CompletableFuture<Outcome>> futures =
        Stream.of(commands).map(command -> busy.propose(new Proposal(command, TIMEOUT))).toList();
    calls.last().done(OUTCOME);
    assertThat(calls.last().kind()).isEqualTo(PeerCall.PROPOSE_ALL);
    return futures;
  }

  private void applyLocally(int position, Outcome outcome) {
    Objects.requireNonNull(waiterOf(position)).onApplied(outcome);
  }

  /** The waiter for the command at {@code position} of the last message. */
  private AwaitedWrites.Waiter waiterOf(int position) {
    return waiterOf(RpcCodec.decodeAll(calls.last().payload()).get(position));
  }

  private AwaitedWrites.Waiter waiterOf(byte[] command) {
    return busy.awaited().find(CommandCodec.decode(command).requestId());
  }

  @Test
  void propose_formerLeaderDoesNotRespond_blocksNoCommand() {
    leadership.follow(OTHER, 3);
    assertThat(busy.propose(new Proposal(COMMAND, TIMEOUT))).isNotDone();
    leadership.follow(THIRD, 4);
    CompletableFuture<Outcome> future = busy.propose(new Proposal(COMMAND, TIMEOUT));

    assertThat(calls.last().target()).isEqualTo(THIRD);
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_batchMessageIsLost_eachOutcomeIsUnknown() {
    leadership.follow(OTHER, 3);
    List<CompletableFuture<Outcome>> futures = proposeTwoAnd(2);
    calls.last().done(OUTCOME);
    calls.last().response().completeExceptionally(new IOException("closed"));

    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));
    assertThat(Failure.of(futures.get(0))).isInstanceOf(IndeterminateException.class);
    assertThat(Failure.of(futures.get(1))).isInstanceOf(IndeterminateException.class);
  }
}
