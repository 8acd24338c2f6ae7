package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderRequest;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Ends the rollback window on request. No method blocks. */
public record UpgradeFinalizer(
    MemberContext context,
    Prober prober,
    MemberChangeDriver.TermProposer proposer,
    ReadBarrier barrier,
    Supplier<@Nullable StoreException> rejection) {
  /** Asks the leader, and then waits until the deadline for this member to switch too. */
  public CompletableFuture<Void> request(Deadline deadline) {
    if (isFinalized() && rejection.get() == null) {
      return CompletableFuture.completedFuture(null);
    }
    context.leadership().needLeaderWithin(deadline.left());
    Attempts attempts = new Attempts(deadline);
    Ticker.Timer timer = context.ticker().schedule(deadline.left(), attempts::expire);
    return attempts
        .begin()
        .whenComplete((done, failure) -> timer.cancel())
        // It is committed, even if this member is slow to apply it.
        .thenCompose(done -> barrier.await(deadline.left()).exceptionally(failure -> null));
  }

  /** Handles a request as the leader. Earlier polls do not count: a rollback may have begun. */
  public CompletableFuture<PeerCall.Empty> finalizeHere(Duration timeout) {
    if (isFinalized()) {
      return CompletableFuture.completedFuture(PeerCall.Empty.VALUE);
    }
    return prober
        .pollAll(context.members().others(), timeout.dividedBy(2))
        .thenCompose(polled -> propose(timeout.dividedBy(2)))
        .thenApply(outcome -> {
          if (!isFinalized()) {
            throw new IndeterminateException("the new format was not applied: " + outcome);
          }
          return PeerCall.Empty.VALUE;
        });
  }

  private CompletableFuture<Outcome> propose(Duration timeout) {
    LeaderTracker.View view = context.leadership().view();
    MemberTable table = context.members().table();
    List<MemberId> awaited = prober.known().notUpgraded();
    if (view.isLeading() && !awaited.isEmpty()) {
      return CompletableFuture.failedFuture(
          rejected("the members " + awaited + " are down or run an older release"));
    }
    if (!view.isLeading() || table.clusterId() == 0) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    MemberChange raise =
        new MemberChange.Bootstrap(table.members(), table.clusterId(), ClusterVersion.CURRENT);
    return proposer.propose(
        new Command.BeginMemberChange(ChangeNumbers.ofLeader(), raise), view.term(), timeout);
  }

  private boolean isFinalized() {
    return context.members().table().version() == ClusterVersion.CURRENT;
  }

  private static UnavailableException rejected(String reason) {
    return new UnavailableException(
        "the upgrade was not finalized, because "
            + reason
            + "; retry when all members are running "
            + ClusterVersion.CURRENT.release());
  }

  private final class Attempts extends LeaderRequest<PeerCall.Empty> {
    /** How many attempts are in flight, or have ended with an unknown outcome. */
    private final AtomicInteger undecided = new AtomicInteger();

    Attempts(Deadline deadline) {
      super(context, deadline);
    }

    @Override
    protected @Nullable StoreException rejection() {
      StoreException stopped = rejection.get();
      return stopped == null ? null : unlessUndecided(stopped);
    }

    @Override
    protected CompletableFuture<PeerCall.Empty> here(Duration left) {
      undecided.incrementAndGet();
      return finalizeHere(left);
    }

    @Override
    protected CompletableFuture<PeerCall.Empty> query(MemberId leader, Duration left) {
      undecided.incrementAndGet();
      return prober.known().get(leader).runsOlderRelease()
          ? CompletableFuture.failedFuture(
              rejected("the leader " + leader + " runs an older release"))
          : context.callLeader(PeerCall.FINALIZE_UPGRADE, PeerCall.Empty.VALUE, left);
    }

    /** A rejection says nothing about an earlier attempt. */
    @Override
    protected boolean isWorthAnotherTry(StoreException failure) {
      return failure instanceof IndeterminateException
          || failure instanceof NoLeaderException
          || undecided.get() > 1;
    }

    @Override
    protected void onRetry(Throwable cause) {
      if (cause instanceof NotLeaderSignal
          || cause instanceof NoLeaderException
          || cause instanceof PeerCalls.NotSentException) {
        undecided.decrementAndGet();
      }
    }

    @Override
    protected StoreException timeoutError() {
      return unlessUndecided(new NoLeaderException());
    }

    private StoreException unlessUndecided(StoreException failure) {
      return undecided.get() == 0
          ? failure
          : new IndeterminateException("the leader did not confirm that the upgrade is finalized");
    }
  }
}
