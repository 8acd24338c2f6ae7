package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LearnerException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.LeaderRequest;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.wire.MemberChangeCodec.Request;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests a membership change from the leader, and retries across leader changes until the outcome
 * is known or the request times out. All attempts have the same number, which lets any leader
 * recognize a request that was already executed, so the change is made only once.
 */
public final class MemberChangeRequests {
  private final MemberContext context;
  private final Members members;
  private final MembershipLeader leader;
  private final Supplier<@Nullable StoreException> rejection;
  private final OpenRequests<PendingChange> open;
  private final CompletableFuture<StoreException> closed = new CompletableFuture<>();

  /**
   * A client whose requests fail with {@code rejection}, unless that returns null.
   *
   * @param leader makes the change if this member is the leader
   */
  public MemberChangeRequests(
      MemberContext context,
      MembershipLeader leader,
      Supplier<@Nullable StoreException> rejection) {
    this.context = context;
    this.open = new OpenRequests<>(context.ticker(), MemberClock.GRACE);
    this.members = context.members();
    this.leader = leader;
    this.rejection = rejection;
  }

  /** A closing store calls {@link #close} some time before {@code rejection} reports it. */
  private @Nullable StoreException currentRejection() {
    StoreException rejected = rejection.get();
    return rejected == null && closed.isDone() ? Rethrown.here(closed.join()) : rejected;
  }

  /** Throws if this member cannot make such requests, because it was not added or has failed. */
  public void checkServing() {
    StoreException rejected = currentRejection();
    if (rejected != null) {
      throw rejected;
    }
    if (!members.isServing()) {
      throw new LearnerException(members.self());
    }
  }

  /** Whether all requests are rejected because this store has stopped. */
  public boolean isRejected() {
    return currentRejection() != null;
  }

  /** Requests {@code change}; completes with the members right after it. */
  public CompletableFuture<List<Member>> request(MemberChange change, Deadline deadline) {
    checkServing();
    context.leadership().needLeaderWithin(deadline.left());
    PendingChange pending =
        new PendingChange(new Request(ChangeNumbers.ofApplication(), change), deadline);
    open.add(pending);
    CompletableFuture<List<Member>> after = pending.begin();
    var _ = after.whenComplete((done, failure) -> open.remove(pending));
    return after;
  }

  /** Fails all pending and future requests because this store has stopped with {@code cause}. */
  public void close(StoreException cause) {
    closed.complete(cause);
    open.forEach(pending -> pending.stop(cause));
  }

  /** One request, whose attempts have the same number. */
  private final class PendingChange extends LeaderRequest<List<Member>> {
    private final Request request;

    /** Whether an earlier attempt may have begun the change. */
    private volatile boolean mayHaveBegun;

    /** Whether an attempt is in progress that may begin it. */
    private volatile boolean isInFlight;

    PendingChange(Request request, Deadline deadline) {
      super(context, deadline);
      this.request = request;
    }

    @Override
    protected @Nullable StoreException rejection() {
      StoreException rejected = currentRejection();
      if (rejected != null) {
        stop(rejected);
      }
      return null;
    }

    /**
     * Ends the request because this store has stopped. A request to remove this very member
     * succeeds, because being removed is all that the next leader reports to it.
     */
    void stop(StoreException cause) {
      boolean isRemoval =
          request.change() instanceof MemberChange.Remove remove
              && remove.member().equals(members.self());
      if (isRemoval && cause instanceof MemberRemovedException) {
        end(members.all(), null);
      } else {
        boolean isUnknown = mayHaveBegun || isInFlight;
        end(null, isUnknown ? new IndeterminateException("the store stopped", cause) : cause);
      }
    }

    @Override
    protected CompletableFuture<List<Member>> here(Duration left) {
      isInFlight = true;
      return leader.change(request, left).thenApply(MemberTable::toMembers);
    }

    @Override
    protected CompletableFuture<List<Member>> query(MemberId to, Duration left) {
      if (!members.contains(to)) {
        return CompletableFuture.failedFuture(new NotLeaderSignal());
      }
      // A partitioned or paused leader does not respond. Limit each attempt, to leave time for
      // another leader.
      Duration timeout = left.dividedBy(2).plusMillis(1);
      isInFlight = true;
      return context
          .calls()
          .call(to, PeerCall.CHANGE_MEMBERS, request, timeout)
          .thenApply(MemberTable::toMembers);
    }

    @Override
    protected boolean isWorthAnotherTry(StoreException failure) {
      return failure instanceof IndeterminateException || failure instanceof NoLeaderException;
    }

    @Override
    protected void onRetry(Throwable cause) {
      mayHaveBegun |=
          !(cause instanceof NotLeaderSignal || cause instanceof PeerCalls.NotSentException);
      isInFlight = false;
    }

    @Override
    protected StoreException timeoutError() {
      if (mayHaveBegun) {
        return new IndeterminateException(
            "the membership change timed out before its outcome was known");
      }
      return context
          .leadership()
          .noLeaderOr(new IndeterminateException("the leader did not respond in time"));
    }
  }
}
