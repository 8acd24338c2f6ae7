package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.LeaderRequest;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Ends the rollback window on request. No public method blocks. */
public record UpgradeFinalizer(
    MemberContext context,
    Procedures procedures,
    Prober prober,
    MemberChangeDriver.TermProposer proposer,
    Supplier<@Nullable StoreException> rejection) {
  /** False if the upgrade is finalized, unless this member has stopped and must report that. */
  public boolean needsRequest() {
    return !isFinalized() || rejection.get() != null;
  }

  /** Asks the leader. This member may apply the switch after the response. */
  public CompletableFuture<?> request(Deadline deadline) {
    context.leadership().needLeaderWithin(deadline.left());
    Attempts attempts = new Attempts(deadline);
    CompletableFuture<?> response = attempts.begin();
    var _ = procedures.firstOf(response, deadline).thenRun(attempts::expire);
    return response;
  }

  /** Handles a request as the leader. */
  public CompletableFuture<PeerCall.Empty> finalizeHere(Duration timeout) {
    return procedures.serve(
        timeout,
        deadline -> {
          if (!isFinalized()) {
            raiseVersion(deadline);
          }
          return PeerCall.Empty.VALUE;
        });
  }

  private void raiseVersion(Deadline deadline) throws NotLeaderSignal {
    // Earlier polls do not count: a rollback may have begun.
    procedures.await(prober.pollAll(context.members().others(), deadline.left().dividedBy(2)));
    LeaderTracker.View view = context.leadership().view();
    MemberTable table = context.members().table();
    List<MemberId> awaited = prober.known().notUpgraded();
    if (view.isLeading() && !awaited.isEmpty()) {
      throw rejected("the members " + awaited + " are down or run an older release");
    }
    if (!view.isLeading() || table.clusterId() == 0) {
      throw new NotLeaderSignal();
    }
    MemberChange raise =
        new MemberChange.Bootstrap(table.members(), table.clusterId(), ClusterVersion.CURRENT);
    Command begin = new Command.BeginMemberChange(ChangeNumbers.ofLeader(), raise);
    Outcome outcome = procedures.await(proposer.propose(begin, view.term(), deadline.left()));
    if (!isFinalized()) {
      throw new IndeterminateException("the new format was not applied: " + outcome);
    }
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
      StoreException cause = rejection.get();
      if (cause == null) {
        cause = procedures.isClosed() ? new StoreClosedException() : new NoLeaderException();
      }
      return unlessUndecided(cause);
    }

    private StoreException unlessUndecided(StoreException failure) {
      return undecided.get() == 0
          ? failure
          : new IndeterminateException("the leader did not confirm that the upgrade is finalized");
    }
  }
}
