package io.replistore.raft.internal.common.leaderlease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.OwnThread;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class VoteGuardTest {
  private static final Duration ELECTION = Duration.ofMillis(400);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final ManualTicker ticker = new ManualTicker();
  private final VoteGuard guard = new VoteGuard(ticker, ELECTION);

  private boolean votes() {
    return guard.vote(() -> true, () -> false);
  }

  @Test
  void vote_justStarted_isRejected() {
    ticker.advance(ELECTION.minus(MOMENT));
    assertThat(votes()).isFalse();

    ticker.advance(MOMENT);
    assertThat(votes()).isTrue();
  }

  @Test
  void vote_afterALeaderWasConfirmed_isRejectedForAnElectionTimeout() {
    ticker.advance(ELECTION);
    assertThat(guard.confirm(3, () -> "answer", response -> true)).isEqualTo("answer");
    ticker.advance(ELECTION.minus(MOMENT));
    assertThat(votes()).isFalse();

    ticker.advance(MOMENT);
    assertThat(votes()).isTrue();
  }

  @Test
  void vote_formerLeaderIsConfirmedLate_promiseToTheCurrentOneHolds() {
    guard.confirm(3, () -> guard.confirm(4, () -> "present", response -> true), response -> true);
    guard.release(3);
    assertThat(votes()).isFalse();
  }

  @Test
  void vote_leaderReleasesItsTerm_isGranted() {
    ticker.advance(ELECTION);
    guard.confirm(3, () -> "answer", response -> true);
    guard.release(2);
    assertThat(votes()).isFalse();

    guard.release(3);
    assertThat(votes()).isTrue();
    guard.confirm(3, () -> "answer", response -> true);
    assertThat(votes()).as("a leader without a lease").isTrue();

    guard.confirm(4, () -> "answer", response -> true);
    assertThat(votes()).isFalse();
  }

  @Test
  void release_justStarted_doesNotCoverAnUnknownPromise() {
    guard.release(9);
    assertThat(votes()).isFalse();
  }

  @Test
  void vote_afterALeaderWasRejected_isGranted() {
    ticker.advance(ELECTION);
    guard.confirm(3, () -> "answer", response -> false);

    assertThat(votes()).isTrue();
  }

  @Test
  void runBetweenVotes_aVoteIsInProgress_doesNotWait() {
    ticker.advance(ELECTION);
    AtomicBoolean ran = new AtomicBoolean();

    boolean during =
        guard.vote(
            () -> OwnThread.call(() -> guard.runBetweenVotes(() -> true)).join(), () -> true);
    assertThat(during).isFalse();
    assertThat(guard.runBetweenVotes(() -> ran.compareAndSet(false, true))).isTrue();
    assertThat(guard.runBetweenVotes(() -> ran.compareAndSet(false, true))).isFalse();
  }

  @Test
  void runBetweenVotes_aVoteIsWaiting_theVoteGoesFirst() {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> over = new CompletableFuture<>();
    CompletableFuture<Boolean> handling =
        OwnThread.call(
            () -> guard.runBetweenVotes(() -> begun.complete(null) && over.join() == null));
    begun.join();
    CompletableFuture<Void> release = OwnThread.run(() -> guard.release(1));

    await().until(() -> !guard.runBetweenVotes(() -> true));
    assertThat(release).isNotDone();

    over.complete(null);
    assertThat(release).succeedsWithin(Duration.ofMinutes(1));
    assertThat(handling).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(true);
  }

  @Test
  void vote_promiseHolds_doesNotReachTheNode() {
    Members members =
        new Members(
            "test",
            io.replistore.api.cluster.MemberId.of("a"),
            Map.of(io.replistore.api.cluster.MemberId.of("a"), "127.0.0.1:7401"));
    LeaderLease lease =
        new LeaderLease(new LeaderTracker(members.self()), new FakePort(), ticker, ELECTION, true);
    GuardedNode node =
        new GuardedNode(
            "test",
            PeerId.parsePeer("127.0.0.1:7401"),
            Optional.of(guard),
            lease,
            new AdaptiveElectionTimeout(ticker, ELECTION));
    RequestVoteRequest request =
        RequestVoteRequest.newBuilder()
            .setPreVote(false)
            .setGroupId("test")
            .setServerId("127.0.0.1:7402")
            .setPeerId("127.0.0.1:7401")
            .setTerm(5)
            .setLastLogIndex(9)
            .setLastLogTerm(4)
            .build();

    Message rejection = node.handleRequestVoteRequest(request);
    assertThat(rejection).isInstanceOf(RequestVoteResponse.class);
    assertThat(((RequestVoteResponse) rejection).getGranted()).isFalse();
    assertThat(((RequestVoteResponse) rejection).getTerm()).isLessThan(5);

    // Later the request reaches the node, which reports that it has not been started.
    ticker.advance(ELECTION);
    assertThat(node.handleRequestVoteRequest(request)).isNotInstanceOf(RequestVoteResponse.class);
  }
}
