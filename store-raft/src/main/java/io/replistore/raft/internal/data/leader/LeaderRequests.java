package io.replistore.raft.internal.data.leader;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.raft.internal.common.context.LeaderRequest;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Idempotent requests to the leader, such as renewing a lease. They are retried, also across leader
 * changes, until they get a response or time out.
 */
public final class LeaderRequests {
  private final MemberContext context;
  private final LeaderTracker leadership;
  private final OpenRequests<PendingRequest<?>> open;
  private final CompletableFuture<StoreException> closed = new CompletableFuture<>();

  public LeaderRequests(MemberContext context) {
    this.context = context;
    this.open = new OpenRequests<>(context.ticker(), MemberClock.GRACE);
    this.leadership = context.leadership();
    Runnable _ =
        leadership.addListener(view -> open.forEach(pending -> pending.onLeadership(view)));
  }

  /**
   * Sends a request to the leader.
   *
   * @param here executes the request within the given time if this member is the leader
   * @return fails with a {@link StoreException}: the leader's, or an {@link UnavailableException}
   *     on timeout
   */
  public <Q, T> CompletableFuture<T> query(
      PeerCall<Q, T> call,
      Q request,
      Function<Duration, CompletableFuture<T>> here,
      Duration timeout) {
    return query(
        here, (leader, left) -> context.calls().call(leader, call, request, left), timeout);
  }

  /** The same with a function that makes one attempt at another member. */
  <T> CompletableFuture<T> query(
      Function<Duration, CompletableFuture<T>> here,
      BiFunction<MemberId, Duration, CompletableFuture<T>> remote,
      Duration timeout) {
    PendingRequest<T> pending =
        new PendingRequest<>(here, remote, context.timing().deadline(timeout));
    open.add(pending);
    CompletableFuture<T> response = pending.begin();
    var _ = response.whenComplete((done, failure) -> open.remove(pending));
    return response;
  }

  /** Fails all pending and future requests with {@code cause}. */
  public void close(StoreException cause) {
    closed.complete(cause);
    open.forEach(pending -> pending.end(null, cause));
  }

  /** Calls {@code action} with the cause that {@link #close} is given. */
  void onClose(Consumer<StoreException> action) {
    var _ = closed.thenAccept(action);
  }

  MemberContext context() {
    return context;
  }

  /** Includes an outcome that is unknown to the leader, which may have stopped or be busy. */
  static boolean isRetryable(StoreException failure) {
    return failure.getClass() == UnavailableException.class
        || failure instanceof NoLeaderException
        || failure instanceof IndeterminateException;
  }

  StoreException timedOut() {
    return leadership.noLeaderOr(new UnavailableException("the leader did not respond in time"));
  }

  /** A request in flight to another member. */
  private record SentRequest(MemberId leader, CompletableFuture<?> response) {}

  private final class PendingRequest<T> extends LeaderRequest<T> {
    private final Function<Duration, CompletableFuture<T>> here;
    private final BiFunction<MemberId, Duration, CompletableFuture<T>> remote;
    private volatile @Nullable SentRequest current;

    PendingRequest(
        Function<Duration, CompletableFuture<T>> here,
        BiFunction<MemberId, Duration, CompletableFuture<T>> remote,
        Deadline deadline) {
      super(context, deadline);
      this.here = here;
      this.remote = remote;
    }

    @Override
    protected @Nullable StoreException rejection() {
      return closed.getNow(null);
    }

    @Override
    protected CompletableFuture<T> here(Duration left) {
      return here.apply(left);
    }

    @Override
    protected CompletableFuture<T> query(MemberId leader, Duration left) {
      CompletableFuture<T> response = remote.apply(leader, left);
      current = new SentRequest(leader, response);
      // The leader may have changed before this attempt became visible.
      onLeadership(leadership.view());
      return response;
    }

    /**
     * Abandons an attempt at a former leader, which may be paused or partitioned and never respond.
     */
    void onLeadership(LeaderTracker.View view) {
      SentRequest attempt = current;
      if (attempt != null && view.leader() != null && !attempt.leader.equals(view.leader())) {
        attempt.response.completeExceptionally(new NotLeaderSignal());
      }
    }

    @Override
    protected boolean isWorthAnotherTry(StoreException failure) {
      return isRetryable(failure);
    }

    @Override
    protected StoreException timeoutError() {
      return timedOut();
    }
  }
}
