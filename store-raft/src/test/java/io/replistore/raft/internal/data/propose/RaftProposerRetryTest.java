package io.replistore.raft.internal.data.propose;

import static io.replistore.raft.internal.data.propose.ProposerFixture.OTHER;
import static io.replistore.raft.internal.data.propose.ProposerFixture.OUTCOME;
import static io.replistore.raft.internal.data.propose.ProposerFixture.THIRD;
import static io.replistore.raft.internal.data.propose.ProposerFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Failure;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Retries of a command whose first attempt has an unknown outcome. */
class RaftProposerRetryTest {
  private final ProposerFixture fixture = new ProposerFixture();
  private final ManualTicker ticker = fixture.ticker;
  private final LeaderTracker leadership = fixture.leadership;
  private final FakePort port = fixture.port;
  private final FakeCalls calls = fixture.calls;
  private final RaftProposer proposer = fixture.proposer;

  @Test
  void propose_timesOutAfterTheAppend_isIndeterminate() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = fixture.propose();
    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
    // A late outcome is ignored.
    port.lastProposal().applied(OUTCOME);
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void propose_leadershipLostAfterTheAppend_isRetriedAsTheSameCommand() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = fixture.propose();
    port.lastProposal().listener().onUnknown("lost");
    assertThat(port.proposals).hasSize(1);

    leadership.follow(OTHER, 4);
    assertThat(calls.last().payload()).isEqualTo(port.lastProposal().command());
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
    assertThat(proposer.pendingCount()).isZero();
  }

  @Test
  void propose_unknownUntilTheTimeout_isIndeterminate() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls.last().response().completeExceptionally(new IOException("closed"));
    leadership.follow(null, 4);
    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
    int count = calls.calls.size();
    leadership.follow(OTHER, 5);
    ticker.advance(TIMEOUT);
    assertThat(calls.calls).hasSize(count);
  }

  @Test
  void propose_leaderIsUnresponsiveAndReplaced_isSentToTheNewLeader() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    leadership.follow(null, 3);
    ticker.advance(Duration.ofMillis(500));
    assertThat(calls.calls).as("no other leader to try").hasSize(1);

    leadership.follow(THIRD, 4);
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.last().target()).isEqualTo(THIRD);
    assertThat(calls.last().payload()).isEqualTo(calls.calls.get(0).payload());
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_earlierAttemptCompletesFirst_returnsItsOutcome() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    leadership.follow(THIRD, 4);
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).hasSize(2);

    calls.calls.get(0).done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_earlierAttemptWasNotApplied_waitsForTheLaterOne() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    leadership.follow(THIRD, 4);
    ticker.advance(Duration.ofMillis(5));

    calls.calls.get(0).response().complete(new RpcCodec.Response.NotLeader());
    ticker.advance(Duration.ofSeconds(1));
    assertThat(calls.calls).hasSize(2);
    assertThat(future).isNotDone();
  }

  @Test
  void propose_leaderReportsUnknown_isRetried() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Failed(new IndeterminateException("stepped down")));
    assertThat(future).isNotDone();
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).hasSize(2);

    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_temporarilyRejectedAfterAnUnknownOutcome_isNotReportedAsNotApplied() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls.last().response().completeExceptionally(new IOException("closed"));
    ticker.advance(Duration.ofMillis(5));
    calls.last().response().complete(new RpcCodec.Response.Failed(new OverloadedException("x", 1)));
    assertThat(future).isNotDone();

    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));
    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void propose_logIsBusyAfterAnUnknownOutcome_isNotReportedAsNotApplied() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = fixture.propose();
    port.lastProposal().listener().onUnknown("lost");
    ticker.advance(Duration.ofMillis(5));
    port.lastProposal().listener().onNotProposed(new OverloadedException("x", 1));
    assertThat(future).isNotDone();

    ticker.advance(Duration.ofMillis(10));
    assertThat(port.proposals).hasSize(3);
    port.lastProposal().applied(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_responseCompacted_reportsThatItWasAppliedAndWhere() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    Header header = new Header(OTHER, Revision.of(9), new Term(1));
    calls.last().done(new Outcome.ResponseLost(header));

    assertThat(Failure.of(future))
        .isInstanceOfSatisfying(
            IndeterminateException.class, e -> assertThat(e.appliedAt()).contains(Revision.of(9)));
  }

  @Test
  void propose_onlyCopyIsForgotten_isRetriedWithALaterIndex() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    RequestId first = CommandCodec.decode(calls.last().payload()).requestId();
    calls.last().done(new Outcome.Forgotten(70));
    ticker.advance(Duration.ofMillis(5));

    assertThat(calls.calls).hasSize(2);
    assertThat(CommandCodec.decode(calls.last().payload()).requestId())
        .isEqualTo(new RequestId(first.session(), first.sequence(), 70));
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_oneOfSeveralCopiesIsForgotten_isIndeterminate() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls.last().response().completeExceptionally(new IOException("closed"));
    ticker.advance(Duration.ofMillis(5));
    calls.last().done(new Outcome.Forgotten(70));

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(calls.calls).hasSize(2);
  }

  @Test
  void propose_certainlyNotInTheLog_isRetriedOnTheCurrentLeader() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = fixture.propose();
    port.lastProposal().listener().onNotProposed(null);
    assertThat(calls.calls).isEmpty();

    leadership.follow(OTHER, 4);
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_targetIsNotLeader_isRetriedAfterABackoff() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls.last().response().complete(new RpcCodec.Response.NotLeader());
    assertThat(calls.calls).hasSize(1);

    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).hasSize(2);
    calls.last().response().complete(new RpcCodec.Response.NotLeader());
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).as("the second backoff is longer").hasSize(2);
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).hasSize(3);

    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_requestWasNotSent_isRetried() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls
        .last()
        .response()
        .completeExceptionally(new PeerCalls.NotSentException(new IOException("refused")));
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).hasSize(2);

    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));
    assertThat(calls.calls).hasSize(2);
    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void propose_neverSentInTime_isCertainlyNotApplied() {
    leadership.follow(OTHER, 3);
    calls.unreachable.add(OTHER);
    CompletableFuture<Outcome> future = fixture.propose();
    ticker.advance(TIMEOUT.plus(MemberClock.GRACE));

    assertThat(Failure.of(future))
        .isInstanceOf(UnavailableException.class)
        .isNotInstanceOf(NoLeaderException.class);
    assertThat(calls.calls.size()).as("the backoff grows").isBetween(5, 100);
  }

  @Test
  void propose_connectionLostAfterSending_isRetriedAfterABackoff() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls.last().response().completeExceptionally(new IOException("closed"));
    assertThat(calls.calls).hasSize(1);
    ticker.advance(Duration.ofMillis(5));
    assertThat(calls.calls).hasSize(2);
    assertThat(calls.last().timeout()).isBetween(TIMEOUT.minusMillis(5), TIMEOUT.minusMillis(2));

    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void propose_unreadableResponse_isIndeterminate() {
    leadership.follow(OTHER, 3);
    CompletableFuture<Outcome> future = fixture.propose();
    calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Done(new RpcCodec.Payload(new byte[] {1, 2})));

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void close_waitsForALeaderAfterAnUnknownOutcome_isIndeterminate() {
    leadership.lead(3);
    CompletableFuture<Outcome> future = fixture.propose();
    port.lastProposal().listener().onUnknown("lost");
    proposer.close(new StoreClosedException());

    assertThat(Failure.of(future)).isInstanceOf(IndeterminateException.class);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(port.proposals).hasSize(1);
  }
}
