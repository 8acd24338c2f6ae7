package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Transfers leadership to a voter that the application has chosen. */
public record LeaderTransfers(
    MemberContext context, LocalState state, RequestServices requests, MemberNode node) {
  /** Closing continues after this long, and the other members then elect a leader by themselves. */
  private static final Duration HAND_OVER_MAX = Duration.ofSeconds(1);

  private static final Duration HAND_OVER_POLL = Duration.ofMillis(10);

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
    if (!running.followers().isResponding(target)) {
      // A leader accepts no writes until a leadership transfer succeeds or is aborted.
      return CompletableFuture.failedFuture(
          new UnavailableException("the target of the leadership transfer is unreachable"));
    }
    // This may block on the node's lock, which the clock and response handlers must not.
    return requests
        .handover()
        .prepare(running)
        .thenApplyAsync(
            prepared -> {
              if (!prepared.transferTo(target)) {
                throw new UnavailableException("the leader cannot transfer leadership now");
              }
              return acknowledgement();
            },
            context.timing().retries()::soon);
  }

  /**
   * Transfers the leadership of a member that is about to close, and waits for the successor's
   * first commit. Until then this member votes and acknowledges entries, so the successor need not
   * wait for the slowest of the remaining voters.
   */
  public void handOver() {
    JRaftNode running = node.get();
    if (running == null || !running.isLeading() || !hasQuorumWithoutSelf()) {
      return;
    }
    long term = running.node().currentTerm();
    if (requests.handover().prepareAndWait(running).transferToAnyOf(connectedVoters())) {
      NodeProgress progress = running.progress();
      Deadline deadline = context.timing().deadline(HAND_OVER_MAX);
      while (progress.termOf(progress.committedIndex()) <= term
          && !running.isLeading()
          && hasQuorumWithoutSelf()
          && !deadline.isOver()
          && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(HAND_OVER_POLL.toNanos());
      }
    }
  }

  /** False while the whole cluster shuts down, which a hand-over would only delay. */
  private boolean hasQuorumWithoutSelf() {
    return connectedVoters().size() > context.members().voters().size() / 2;
  }

  private List<MemberId> connectedVoters() {
    return context.members().voters().stream().filter(context.calls()::isConnected).toList();
  }

  /** Releases this member from its promise to the leader of {@code term}. */
  public Outcome release(long term) {
    requests.handover().onReleased(term);
    return acknowledgement();
  }

  private Outcome acknowledgement() {
    Term term = new Term(context.leadership().view().term());
    return new Outcome.Done(
        new Outcome.Acknowledged(
            new Header(context.members().self(), Revision.of(state.store().revision()), term)));
  }
}
