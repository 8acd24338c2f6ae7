package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.util.Futures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One request to the leader, which may be this member. It is retried, also across leader changes,
 * until it gets a response or times out.
 */
public abstract class LeaderRequest<T> implements OpenRequests.Request {
  private final LeaderTracker leadership;
  private final MemberClock timing;
  private final Deadline deadline;
  private final CompletableFuture<T> future = new CompletableFuture<>();
  private final Backoff backoff = Retries.backoff();

  protected LeaderRequest(MemberContext context, Deadline deadline) {
    this.leadership = context.leadership();
    this.timing = context.timing();
    this.deadline = deadline;
  }

  /** Why no further attempt may be made, or null. */
  protected abstract @Nullable StoreException rejection();

  /** Makes a local attempt while this member is the leader. */
  protected abstract CompletableFuture<T> here(Duration left);

  protected abstract CompletableFuture<T> query(MemberId leader, Duration left);

  /** Whether a retry may help although a member responded with {@code failure}. */
  protected abstract boolean isWorthAnotherTry(StoreException failure);

  /** An attempt has failed with {@code cause}, and another one follows. */
  protected void onRetry(Throwable cause) {}

  /** The exception to report if no attempt got a response in time. */
  protected abstract StoreException timeoutError();

  /** Makes the first attempt. The future fails with a {@link StoreException}. */
  public final CompletableFuture<T> begin() {
    attempt();
    return future;
  }

  private void attempt() {
    StoreException rejection = rejection();
    if (rejection != null) {
      end(null, rejection);
    }
    if (future.isDone()) {
      return;
    }
    LeaderTracker.View view = leadership.view();
    MemberId leader = view.leader();
    Duration left = deadline.left();
    if (view.isLeading()) {
      awaitResponse(here(left), view);
    } else if (leader != null && leadership.isFollowing()) {
      awaitResponse(query(leader, left), view);
    } else {
      timing.retries().when(leadership.changeFrom(view), this::attempt);
    }
  }

  private void awaitResponse(CompletableFuture<T> response, LeaderTracker.View requested) {
    var _ =
        response.whenComplete((result, failure) -> {
          if (failure == null) {
            end(result, null);
          } else {
            onFailure(Futures.cause(failure), requested);
          }
        });
  }

  private void onFailure(Throwable cause, LeaderTracker.View requested) {
    if (cause instanceof StoreException failure && !isWorthAnotherTry(failure)) {
      end(null, failure);
      return;
    }
    onRetry(cause);
    timing.retries().after(backoff.next(), leadership.changeFrom(requested), this::attempt);
  }

  /** Completes the request unless it is already complete. */
  public final void end(@Nullable T result, @Nullable StoreException failure) {
    if (failure == null) {
      future.complete(result);
    } else {
      future.completeExceptionally(failure);
    }
  }

  @Override
  public final long deadlineNanos() {
    return deadline.nanos();
  }

  @Override
  public final void expire() {
    end(null, timeoutError());
  }
}
