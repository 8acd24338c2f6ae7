package io.replistore.raft.internal.data.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeaderRequestsTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final MemberId OTHER = MemberId.of("b");
  private static final MemberId THIRD = MemberId.of("c");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(1);
  private static final Outcome OUTCOME =
      new Outcome.Done(new Outcome.Acknowledged(new Header(OTHER, Revision.of(9), new Term(1))));

  private final FakeContext context =
      new FakeContext(new Members("c", SELF, Map.of(SELF, "h:1", OTHER, "h:2", THIRD, "h:3")));
  private final ManualTicker ticker = context.ticker;
  private final LeaderTracker leadership = context.leadership;
  private final FakeCalls calls = context.calls;
  private final LeaderRequests requests = new LeaderRequests(context.get());
  private final AtomicInteger here = new AtomicInteger();

  private CompletableFuture<Outcome> query() {
    return requests.query(
        PeerCall.TRANSFER_LEADERSHIP,
        MemberId.of("b"),
        left -> {
          here.incrementAndGet();
          return CompletableFuture.completedFuture(OUTCOME);
        },
        TIMEOUT);
  }

  private void notYet() {
    calls.last().response().complete(new RpcCodec.Response.NotLeader());
    ticker.advance(LONG_ENOUGH);
  }

  @Test
  void query_leaderIsNotReady_isRetriedUntilItIs() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Outcome> future = query();
    notYet();
    notYet();
    assertThat(calls.calls).hasSize(3);
    assertThat(future).isNotDone();

    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void query_leaderDoesNotKnowTheOutcome_isRetried() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Outcome> future = query();
    calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Failed(new IndeterminateException("the leader failed")));
    ticker.advance(LONG_ENOUGH);
    calls.last().done(OUTCOME);

    assertThat(future).isCompletedWithValue(OUTCOME);
    assertThat(calls.calls).hasSize(2);
  }

  @Test
  void query_becomesLeaderMeanwhile_runsLocally() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Outcome> future = query();
    leadership.lead(2);
    notYet();

    assertThat(future).isCompletedWithValue(OUTCOME);
    assertThat(here).hasValue(1);
  }

  @Test
  void query_leaderIsPausedAndReplaced_isSentToTheNewLeader() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Outcome> future = query();
    leadership.follow(THIRD, 2);
    ticker.advance(LONG_ENOUGH);

    assertThat(calls.last().target()).isEqualTo(THIRD);
    calls.last().done(OUTCOME);
    assertThat(future).isCompletedWithValue(OUTCOME);
  }

  @Test
  void close_pendingAndNewRequests_failWithTheCause() {
    StoreClosedException cause = new StoreClosedException();
    CompletableFuture<Outcome> waiting = query();
    requests.close(cause);

    assertThat(waiting).failsWithin(Duration.ZERO).withThrowableThat().withCause(cause);
    assertThat(query()).failsWithin(Duration.ZERO).withThrowableThat().withCause(cause);
  }

  @Test
  void query_invalidRequest_failsImmediately() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Outcome> future = query();
    calls
        .last()
        .response()
        .complete(
            new RpcCodec.Response.Failed(new InvalidConfigException("target", "x", "is none")));

    assertThat(future)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(InvalidConfigException.class);
    assertThat(calls.calls).hasSize(1);
  }

  @Test
  void query_timesOut_reportsWhetherThereIsALeader() {
    CompletableFuture<Outcome> without = query();
    ticker.advance(TIMEOUT.plus(LONG_ENOUGH));
    assertThat(without)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(NoLeaderException.class);

    leadership.follow(OTHER, 1);
    CompletableFuture<Outcome> with = query();
    ticker.advance(TIMEOUT.plus(LONG_ENOUGH));
    assertThat(with)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(UnavailableException.class);
  }
}
