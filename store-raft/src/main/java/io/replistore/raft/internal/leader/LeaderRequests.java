package io.replistore.raft.internal.leader;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.command.Outcome;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.OpenRequests;
import io.replistore.raft.internal.context.LeaderRequest;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.wire.OutcomeCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Idempotent requests to the leader, such as renewing a lease. They are retried, also across leader
 * changes, until they get a response or time out.
 */
public final class LeaderRequests {
  private final MemberContext context;
  private final LeaderTracker leadership;
  private final OpenRequests<Inquiry<?>> open;
  private final CompletableFuture<StoreException> closed = new CompletableFuture<>();

  /**
   * A request to the leader.
   *
   * @param kind the request type, for a remote leader
   * @param payload supplies the arguments, for a remote leader
   * @param here executes the request within the given time if this member is the leader
   */
  public record Request(
      RpcCodec.Kind kind,
      Supplier<byte[]> payload,
      Function<Duration, CompletableFuture<Outcome>> here) {}

  /** A {@link Request} with a decoder for the {@code response} of a remote leader. */
  record Exchange<T>(
      RpcCodec.Kind kind,
      Supplier<byte[]> payload,
      Function<Duration, CompletableFuture<T>> here,
      Function<RpcCodec.Response, CompletableFuture<T>> response) {}

  public LeaderRequests(MemberContext context) {
    this.context = context;
    this.open = new OpenRequests<>(context.ticker(), MemberClock.GRACE);
    this.leadership = context.leadership();
    Runnable unused =
        leadership.addListener(view -> open.forEach(inquiry -> inquiry.onLeadership(view)));
  }

  /**
   * Sends a request to the leader.
   *
   * @return fails with a {@link StoreException}: the leader's, or an {@link UnavailableException}
   *     on timeout
   */
  public CompletableFuture<Outcome> query(Request request, Duration timeout) {
    return query(
        new Exchange<>(
            request.kind, request.payload, request.here, a -> decode(a, OutcomeCodec::decode)),
        timeout);
  }

  /** The same for a request with any type of response. */
  <T> CompletableFuture<T> query(Exchange<T> exchange, Duration timeout) {
    Inquiry<T> inquiry = new Inquiry<>(exchange, context.timing().deadline(timeout));
    open.add(inquiry);
    CompletableFuture<T> response = inquiry.begin();
    CompletableFuture<?> unused = response.whenComplete((done, failure) -> open.remove(inquiry));
    return response;
  }

  /** Fails all pending and future requests with {@code cause}. */
  public void close(StoreException cause) {
    closed.complete(cause);
    open.forEach(inquiry -> inquiry.end(null, cause));
  }

  /** Calls {@code action} with the cause that {@link #close} is given. */
  void onClose(Consumer<StoreException> action) {
    CompletableFuture<?> unused = closed.thenAccept(action);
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
    return leadership.view().leader() == null
        ? leadership.noLeader()
        : new UnavailableException("the leader did not respond in time");
  }

  /** The decoded payload of a successful response, or else its failure. */
  static <T> CompletableFuture<T> decode(RpcCodec.Response response, Function<byte[], T> decoder) {
    if (response instanceof RpcCodec.Response.Done done) {
      return CompletableFuture.completedFuture(decoder.apply(done.payload().bytes()));
    }
    return CompletableFuture.failedFuture(
        response instanceof RpcCodec.Response.Failed failed
            ? failed.reason()
            : new NotLeaderSignal());
  }

  /** A request in flight to another member. */
  private record SentRequest(MemberId leader, CompletableFuture<?> answer) {}

  private final class Inquiry<T> extends LeaderRequest<T> {
    private final Exchange<T> request;
    private volatile @Nullable SentRequest current;

    Inquiry(Exchange<T> request, Deadline deadline) {
      super(context, deadline);
      this.request = request;
    }

    @Override
    protected @Nullable StoreException rejection() {
      return closed.getNow(null);
    }

    @Override
    protected CompletableFuture<T> here(Duration left) {
      return request.here.apply(left);
    }

    @Override
    protected CompletableFuture<T> query(MemberId leader, Duration left) {
      CompletableFuture<T> response =
          context
              .calls()
              .call(leader, request.kind, request.payload.get(), left)
              .thenCompose(request.response);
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
        attempt.answer.completeExceptionally(new NotLeaderSignal());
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
