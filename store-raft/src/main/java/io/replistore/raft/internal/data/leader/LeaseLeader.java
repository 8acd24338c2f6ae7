package io.replistore.raft.internal.data.leader;

import io.replistore.api.Result;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.data.read.RaftReadBarrier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Renews leases and reports their remaining TTL. Only the leader knows the remaining TTL, so other
 * members forward these requests. The leader first confirms its leadership, as for a linearizable
 * read, because another member may already be tracking the lease deadlines.
 *
 * <p>A renewal must not be delayed by the leader's apply backlog. So a renewal waits at most {@link
 * #TIMEOUT} for the backlog, and is then served by the lessor of a leader that a quorum has
 * confirmed. A revocation or expiry requested in the meantime is then reported to the next renewal.
 */
public final class LeaseLeader implements LeaseAuthority {
  static final Duration TIMEOUT = Duration.ofMillis(200);

  /** The outcome of a lease that a batch does not wait for. The sender retries the renewal. */
  private static final Outcome PENDING =
      new Outcome.Rejected(new UnavailableException("the renewal is waiting for a commit"));

  private final LeaderTracker leadership;
  private final LeaseAuthority lessor;
  private final RaftReadBarrier barrier;
  private final RaftReadBarrier confirmations;
  private final LeaderRequests requests;
  private final Executor reader;
  private final KeepAliveBatcher keepAlives;

  /**
   * Creates the service.
   *
   * @param lessor serves requests while this member is the leader
   * @param barrier waits until committed entries are applied
   * @param confirmations only confirms the leader
   * @param reader reads a lease's keys, which may be too many for the network thread on which a
   *     round ends
   */
  public LeaseLeader(
      LeaderTracker leadership,
      LeaseAuthority lessor,
      RaftReadBarrier barrier,
      RaftReadBarrier confirmations,
      LeaderRequests requests,
      Executor reader) {
    this.leadership = leadership;
    this.lessor = lessor;
    this.barrier = barrier;
    this.confirmations = confirmations;
    this.requests = requests;
    this.reader = reader;
    this.keepAlives =
        new KeepAliveBatcher(
            requests,
            (id, timeout) ->
                requests.query(PeerCall.KEEP_ALIVE, id, left -> renewHere(id, left), timeout),
            this::renewAll);
  }

  @Override
  public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
    return keepAlives.keepAlive(id, timeout).thenApply(o -> resultOf(o, Lease.class));
  }

  @Override
  public CompletableFuture<LeaseStatus> timeToLive(LeaseId id, boolean withKeys, Duration timeout) {
    return requests
        .query(
            left -> timeToLiveHere(id, withKeys, left),
            (leader, left) -> timeToLiveAt(leader, id, withKeys, left),
            timeout)
        .thenApply(outcome -> resultOf(outcome, LeaseStatus.class))
        .thenApply(status -> withKeys ? status : withoutKeys(status));
  }

  /** During a rolling upgrade, a leader of 0.8.0 can only respond with the keys. */
  private CompletableFuture<Outcome> timeToLiveAt(
      MemberId leader, LeaseId id, boolean withKeys, Duration timeout) {
    var call = withKeys ? PeerCall.TIME_TO_LIVE : PeerCall.TIME_TO_LIVE_WITHOUT_KEYS;
    return requests
        .context()
        .calls()
        .call(leader, call, id, timeout)
        .exceptionallyCompose(failure ->
            !withKeys && RpcCodec.Response.Failed.isUnreadable(Futures.cause(failure))
                ? timeToLiveAt(leader, id, true, timeout)
                : CompletableFuture.failedFuture(failure));
  }

  private static LeaseStatus withoutKeys(LeaseStatus status) {
    return new LeaseStatus(
        status.header(), status.id(), status.granted(), status.remaining(), List.of());
  }

  /** Renews a lease; fails with {@link NotLeaderSignal} unless this member is the leader. */
  public CompletableFuture<Outcome> renewHere(LeaseId id, Duration timeout) {
    LeaderTracker.View before = leadership.view();
    return before.isLeading()
        ? confirm(timeout).thenCompose(isCaughtUp -> renew(id, timeout, before, isCaughtUp))
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  /**
   * Reads a lease's status; fails with {@link NotLeaderSignal} unless this member is the leader.
   */
  public CompletableFuture<Outcome> timeToLiveHere(LeaseId id, boolean withKeys, Duration timeout) {
    LeaderTracker.View before = leadership.view();
    return before.isLeading()
        ? barrier
            .await(timeout)
            .thenComposeAsync(
                ready -> ifLeading(before, () -> lessor.timeToLive(id, withKeys, timeout)), reader)
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  /**
   * Renews a batch of leases after one confirmation, if this member leads. A lease that is
   * expiring, or whose recorded TTL must be reset first, holds up the other leases for {@link
   * #TIMEOUT} at most.
   *
   * @return an outcome for each lease; fails with {@link NotLeaderSignal} if this member does not
   *     lead
   */
  public CompletableFuture<List<Outcome>> renewAll(List<LeaseId> ids, Duration timeout) {
    LeaderTracker.View before = leadership.view();
    if (!before.isLeading()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    return confirm(timeout)
        .thenCompose(isCaughtUp ->
            collect(ids.stream().map(id -> renew(id, timeout, before, isCaughtUp)).toList()));
  }

  private CompletableFuture<List<Outcome>> collect(List<CompletableFuture<Outcome>> renewals) {
    CompletableFuture<Void> all =
        CompletableFuture.allOf(renewals.toArray(CompletableFuture<?>[]::new));
    if (!all.isDone()) {
      requests.context().ticker().schedule(TIMEOUT, () -> all.complete(null));
    }
    return all.handle((done, failure) -> renewals.stream().map(LeaseLeader::outcomeNow).toList());
  }

  private static Outcome outcomeNow(CompletableFuture<Outcome> renewal) {
    try {
      return renewal.getNow(PENDING);
    } catch (CompletionException e) {
      if (Futures.cause(e) instanceof StoreException reason) {
        return new Outcome.Rejected(reason);
      }
      throw e; // Leadership was lost, which fails the whole batch.
    }
  }

  /**
   * Confirms this leader with a quorum; true if the leader has also applied all committed entries.
   */
  private CompletableFuture<Boolean> confirm(Duration timeout) {
    Duration waitTime = timeout.compareTo(TIMEOUT) < 0 ? timeout : TIMEOUT;
    return barrier
        .await(waitTime)
        .thenApply(ready -> true)
        .exceptionallyCompose(late -> confirmations.await(timeout).thenApply(confirmed -> false));
  }

  private CompletableFuture<Outcome> renew(
      LeaseId id, Duration timeout, LeaderTracker.View before, boolean isCaughtUp) {
    CompletableFuture<Outcome> renewal = ifLeading(before, () -> lessor.keepAlive(id, timeout));
    if (isCaughtUp) {
      return renewal;
    }
    return renewal.exceptionallyCompose(failure ->
        CompletableFuture.failedFuture(
            Futures.cause(failure) instanceof LeaseNotFoundException unknown
                ? new UnavailableException("the leader may not know the lease yet", unknown)
                : failure));
  }

  private CompletableFuture<Outcome> ifLeading(
      LeaderTracker.View before, Supplier<? extends CompletableFuture<? extends Result>> response) {
    return leadership.view().equals(before)
        ? response.get().thenApply(Outcome.Done::new)
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  private static <T> T resultOf(Outcome outcome, Class<T> type) {
    if (outcome instanceof Outcome.Done done && type.isInstance(done.result())) {
      return type.cast(done.result());
    }
    throw outcome instanceof Outcome.Rejected rejected
        ? rejected.reason()
        : new UnavailableException("unexpected response from the leader");
  }
}
