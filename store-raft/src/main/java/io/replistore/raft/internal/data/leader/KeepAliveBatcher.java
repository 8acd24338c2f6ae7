package io.replistore.raft.internal.data.leader;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.data.propose.Batcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends keep-alives to the leader. A few at a time are sent singly and at once. When more are
 * pending, they share one request, one leadership confirmation and one retry loop, so a keep-alive
 * gets cheaper as the load rises.
 */
final class KeepAliveBatcher {
  /** How long a request holds back later keep-alives: its response may be slow, or lost. */
  static final Duration HOLD_MAX = Duration.ofMillis(50);

  /** The delay before leases that a batch could not renew yet are sent again. */
  static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final LeaderRequests requests;
  private final MemberClock timing;
  private final BiFunction<LeaseId, Duration, CompletableFuture<Outcome>> querySingly;
  private final BiFunction<List<LeaseId>, Duration, CompletableFuture<List<Outcome>>> renewHere;
  private final OpenRequests<KeepAlive> open;
  private final Batcher<KeepAlive> batcher;

  /**
   * Creates a batcher that is closed together with {@code requests}.
   *
   * @param querySingly asks the leader to renew one lease
   * @param renewHere renews a batch while this member is the leader
   */
  KeepAliveBatcher(
      LeaderRequests requests,
      BiFunction<LeaseId, Duration, CompletableFuture<Outcome>> querySingly,
      BiFunction<List<LeaseId>, Duration, CompletableFuture<List<Outcome>>> renewHere) {
    this.requests = requests;
    this.timing = requests.context().timing();
    this.querySingly = querySingly;
    this.renewHere = renewHere;
    this.open = new OpenRequests<>(timing.ticker(), MemberClock.GRACE);
    this.batcher =
        new Batcher<>(
            () -> Batcher.PipelineDepth.SEVERAL,
            KeepAliveBatcher::keepOnThisThread,
            this::send,
            timing.ticker()::nanos);
    requests.onClose(cause -> open.forEach(keepAlive -> keepAlive.end(null, cause)));
  }

  /**
   * Keep-alives must not queue behind other work for a thread, and sending a keep-alive does not
   * block.
   */
  private static void keepOnThisThread(Runnable unused) {
    throw new RejectedExecutionException();
  }

  /** Renews a lease; fails like {@link LeaderRequests#query}. */
  CompletableFuture<Outcome> keepAlive(LeaseId id, Duration timeout) {
    KeepAlive keepAlive = new KeepAlive(id, timing.deadline(timeout));
    open.add(keepAlive);
    batcher.add(keepAlive);
    return keepAlive.outcome;
  }

  private void send(List<KeepAlive> batch, Batcher.InFlightBatch inFlight) {
    List<KeepAlive> pending = batch.stream().filter(one -> !one.outcome.isDone()).toList();
    CompletableFuture<?> sent = pending.size() > 1 ? sendBatch(pending) : sendSingly(pending);
    if (sent.isDone()) {
      inFlight.end();
      return;
    }
    Ticker.Timer hold = timing.ticker().schedule(HOLD_MAX, inFlight::end);
    var _ =
        sent.whenComplete((done, failure) -> {
          hold.cancel();
          inFlight.end();
        });
  }

  private CompletableFuture<?> sendSingly(List<KeepAlive> batch) {
    return CompletableFuture.allOf(
        batch.stream()
            .map(one -> querySingly.apply(one.id, one.deadline.left()).whenComplete(one::end))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<?> sendBatch(List<KeepAlive> batch) {
    List<LeaseId> ids = batch.stream().map(one -> one.id).toList();
    Deadline last = batch.stream().map(one -> one.deadline).max(Deadline.ORDER).orElseThrow();
    return requests
        .query(
            left -> renewHere.apply(ids, left),
            (leader, left) ->
                requests.context().calls().call(leader, PeerCall.KEEP_ALIVE_ALL, ids, left),
            last.left())
        .whenComplete((outcomes, failure) -> {
          if (failure != null) {
            batch.forEach(one -> one.end(null, failure));
          } else {
            complete(batch, outcomes);
          }
        });
  }

  private void complete(List<KeepAlive> batch, List<Outcome> outcomes) {
    List<KeepAlive> retries = new ArrayList<>();
    List<KeepAlive> singles = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      Outcome outcome = outcomes.get(i);
      if (outcome instanceof Outcome.Rejected rejected
          && LeaderRequests.isRetryable(rejected.reason())) {
        (batch.get(i).wasRetried ? singles : retries).add(batch.get(i));
        batch.get(i).wasRetried = true;
      } else {
        batch.get(i).end(outcome, null);
      }
    }
    // Each of these renewals may need a commit, for which no batch waits.
    var _ = sendSingly(singles);
    if (!retries.isEmpty()) {
      timing
          .ticker()
          .schedule(
              Backoff.jittered(RETRY_DELAY),
              () -> batcher.addTogether(() -> retries.forEach(batcher::add)));
    }
  }

  /** One call, which keeps its own deadline across batches. */
  private final class KeepAlive implements Batcher.Item<KeepAlive>, OpenRequests.Request {
    private final LeaseId id;
    private final Deadline deadline;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private volatile boolean wasRetried;

    KeepAlive(LeaseId id, Deadline deadline) {
      this.id = id;
      this.deadline = deadline;
    }

    void end(@Nullable Outcome result, @Nullable Throwable failure) {
      open.remove(this);
      if (failure == null) {
        outcome.complete(result);
      } else {
        outcome.completeExceptionally(Futures.cause(failure));
      }
    }

    @Override
    public int length() {
      return Long.BYTES;
    }

    @Override
    public long deadlineNanos() {
      return deadline.nanos();
    }

    @Override
    public void expire() {
      end(null, requests.timedOut());
    }
  }
}
