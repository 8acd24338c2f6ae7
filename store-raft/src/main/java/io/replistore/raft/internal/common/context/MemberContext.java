package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The dependencies that all components of a member share. */
public record MemberContext(
    RaftStoreConfig config,
    Members members,
    LeaderTracker leadership,
    MemberClock timing,
    PeerCalls calls,
    Lifecycle lifecycle) {

  public Ticker ticker() {
    return timing.ticker();
  }

  /** Calls the leader that this member follows; fails with {@link NotLeaderSignal} without one. */
  public <Q, R> CompletableFuture<R> callLeader(PeerCall<Q, R> call, Q request, Duration timeout) {
    MemberId leader = leadership.view().leader();
    return leader == null || leader.equals(members.self())
        ? CompletableFuture.failedFuture(new NotLeaderSignal())
        : calls.call(leader, call, request, timeout);
  }

  /** Why the handshake with a running voter fails; empty if there is no such voter. */
  public Optional<String> handshakeFailure() {
    return members.voters().stream()
        .flatMap(id ->
            calls
                .rejection(id)
                .map(reason -> "cannot connect to member " + id + ": " + reason)
                .stream())
        .findFirst();
  }
}
