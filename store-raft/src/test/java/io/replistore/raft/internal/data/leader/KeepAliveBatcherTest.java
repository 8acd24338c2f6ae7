package io.replistore.raft.internal.data.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower with more keep-alives than it sends singly. */
class KeepAliveBatcherTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final MemberId LEADER = MemberId.of("b");
  private static final MemberId NEXT = MemberId.of("c");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final LeaseId ONE = LeaseId.of(1);
  private static final LeaseId TWO = LeaseId.of(2);
  private static final Outcome RETRY = new Outcome.Rejected(new UnavailableException("not yet"));

  private final FakeContext context =
      new FakeContext(new Members("c", SELF, Map.of(SELF, "h:1", LEADER, "h:2", NEXT, "h:3")));
  private final FakeCalls calls = context.calls;
  private final LeaderRequests requests = new LeaderRequests(context.get());
  private final List<LeaseId> sentSingly = new ArrayList<>();
  private final KeepAliveBatcher batcher =
      new KeepAliveBatcher(
          requests,
          (id, timeout) -> {
            sentSingly.add(id);
            return new CompletableFuture<>();
          },
          (ids, timeout) -> CompletableFuture.failedFuture(new AssertionError("not the leader")));

  @BeforeEach
  void follow() {
    context.leadership.follow(LEADER, 1);
  }

  private static Outcome renewed(LeaseId id) {
    return new Outcome.Done(
        new Lease(new Header(LEADER, Revision.of(1), new Term(1)), id, TIMEOUT));
  }

  /** Sends keep-alives that get no response, until further ones are held back. */
  private void saturate() {
    for (int before = -1; before < sentSingly.size(); ) {
      before = sentSingly.size();
      var _ = batcher.keepAlive(LeaseId.of(99), Duration.ofNanos(1));
    }
    sentSingly.clear();
  }

  private List<CompletableFuture<Outcome>> sendBatch(Duration first, Duration second) {
    saturate();
    List<CompletableFuture<Outcome>> both =
        List.of(batcher.keepAlive(ONE, first), batcher.keepAlive(TWO, second));
    context.ticker.advance(KeepAliveBatcher.HOLD_MAX);
    return both;
  }

  private void respond(Outcome... outcomes) {
    byte[] payload = PeerCall.KEEP_ALIVE_ALL.encodeResponse(List.of(outcomes));
    calls.last().response().complete(new RpcCodec.Response.Done(new RpcCodec.Payload(payload)));
  }

  private static Throwable failureOf(CompletableFuture<?> future) {
    return future.handle((result, failure) -> failure).getNow(null);
  }

  @Test
  void loneKeepAlive_isSentSinglyAtOnce() {
    assertThat(batcher.keepAlive(ONE, TIMEOUT)).isNotDone();

    assertThat(sentSingly).containsExactly(ONE);
  }

  @Test
  void tenThousandKeepAlives_needFewerThanAHundredRequests() {
    List<LeaseId> ids = LongStream.rangeClosed(1, 10_000).mapToObj(LeaseId::of).toList();
    ids.forEach(id -> assertThat(batcher.keepAlive(id, TIMEOUT)).isNotDone());
    context.ticker.advance(KeepAliveBatcher.HOLD_MAX);

    assertThat(sentSingly.size() + calls.calls.size()).isLessThan(100);
    List<LeaseId> sent = new ArrayList<>(sentSingly);
    calls.calls.forEach(call -> sent.addAll(PeerCall.KEEP_ALIVE_ALL.decodeRequest(call.payload())));
    assertThat(sent).isEqualTo(ids);
  }

  @Test
  void batch_eachLeaseGetsItsOwnOutcome() {
    List<CompletableFuture<Outcome>> both = sendBatch(TIMEOUT, TIMEOUT);

    respond(renewed(ONE), new Outcome.Rejected(new LeaseNotFoundException(TWO)));

    assertThat(both.get(0)).isCompletedWithValue(renewed(ONE));
    assertThat(((Outcome.Rejected) both.get(1).join()).reason())
        .isInstanceOf(LeaseNotFoundException.class);
  }

  @Test
  void batch_oneLeaseIsNotRenewedYet_onlyThatOneIsRetried() {
    List<CompletableFuture<Outcome>> both = sendBatch(TIMEOUT, TIMEOUT);

    respond(renewed(ONE), RETRY);
    context.ticker.advance(KeepAliveBatcher.RETRY_DELAY);

    assertThat(both.get(0)).isCompleted();
    assertThat(both.get(1)).isNotDone();
    assertThat(sentSingly).containsExactly(TWO);
  }

  @Test
  void batch_leasesAreNotRenewedTwice_areSentSingly() {
    sendBatch(TIMEOUT, TIMEOUT);
    respond(RETRY, RETRY);
    context.ticker.advance(KeepAliveBatcher.RETRY_DELAY);
    assertThat(sentSingly).isEmpty();

    respond(RETRY, RETRY);

    assertThat(sentSingly).containsExactly(ONE, TWO);
  }

  @Test
  void batch_eachKeepAliveKeepsItsOwnTimeout() {
    List<CompletableFuture<Outcome>> both = sendBatch(Duration.ofSeconds(1), TIMEOUT);

    context.ticker.advance(Duration.ofSeconds(1).plus(MemberClock.GRACE));
    respond(renewed(ONE), renewed(TWO));

    assertThat(failureOf(both.get(0))).isInstanceOf(UnavailableException.class);
    assertThat(both.get(1)).isCompletedWithValue(renewed(TWO));
  }

  @Test
  void batch_leaderChanges_isSentToTheNextLeader() {
    List<CompletableFuture<Outcome>> both = sendBatch(TIMEOUT, TIMEOUT);

    context.leadership.follow(NEXT, 2);
    context.ticker.advance(Duration.ofSeconds(1));
    assertThat(calls.last().target()).isEqualTo(NEXT);
    respond(renewed(ONE), renewed(TWO));

    assertThat(both).allSatisfy(one -> assertThat(one).isCompleted());
  }

  @Test
  void close_failsKeepAlivesThatWaitForARetry() {
    List<CompletableFuture<Outcome>> both = sendBatch(TIMEOUT, TIMEOUT);
    respond(RETRY, RETRY);

    requests.close(new StoreClosedException());

    assertThat(both).allMatch(one -> failureOf(one) instanceof StoreClosedException);
  }
}
