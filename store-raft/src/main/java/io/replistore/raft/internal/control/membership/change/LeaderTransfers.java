package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.value.Outcome;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.io.jraft.JRaftNode;
import io.replistore.raft.internal.io.jraft.MemberNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Transfers leadership to a voter that the application has chosen. */
public record LeaderTransfers(
    MemberContext context, LocalState state, RequestServices requests, MemberNode node) {
  /** Asks the leader, which may be this member; completes when the transfer has started. */
  public CompletableFuture<Outcome> request(MemberId target, Duration timeout) {
    return requests
        .leaderRequests()
        .query(PeerCall.TRANSFER_LEADERSHIP, target, left -> start(target), timeout);
  }

  public CompletableFuture<Outcome> start(MemberId target) {
    JRaftNode running = node.get();
    if (running == null || !context.leadership().view().isLeading()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    if (!context.members().voters().contains(target)) {
      return CompletableFuture.failedFuture(
          new InvalidConfigException("target", target.name(), "is not a voting member"));
    }
    if (target.equals(context.members().self())) {
      return CompletableFuture.completedFuture(acknowledgement());
    }
    if (!running.isResponding(target)) {
      // A leader accepts no writes until a leadership transfer succeeds or is aborted.
      return CompletableFuture.failedFuture(
          new UnavailableException("the target of the leadership transfer is unreachable"));
    }
    // This may block on the node's lock, which the clock and response handlers must not.
    return requests
        .transfer()
        .prepare()
        .thenApplyAsync(
            ready -> {
              if (!running.transferLeadershipTo(target)) {
                throw new UnavailableException("the leader cannot transfer leadership now");
              }
              return acknowledgement();
            },
            context.timing().retries()::soon);
  }

  /** Releases this member from its promise to the leader of {@code term}. */
  public Outcome release(long term) {
    requests.transfer().onReleased(term);
    return acknowledgement();
  }

  private Outcome acknowledgement() {
    Term term = new Term(context.leadership().view().term());
    return new Outcome.Done(
        new Outcome.Acknowledged(
            new Header(context.members().self(), Revision.of(state.store().revision()), term)));
  }
}
