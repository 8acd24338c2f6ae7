package io.replistore.core.internal.engine.request;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Serves lease requests from this member's {@link Lessor}. The caller must have confirmed that this
 * member is the one that tracks the deadlines.
 *
 * @param term supplies the term of this leader
 * @param reader reads the storage for renewals, which arrive on threads that must not block
 */
public record LessorAuthority(LocalState state, Lessor lessor, Supplier<Term> term, Executor reader)
    implements LeaseAuthority {

  @Override
  public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
    // The end of a lease becomes readable just before the lessor is notified. The revision is read
    // first, so a lease that the lessor renews existed at that revision unless an end is
    // unreported.
    long revision = state.store().revision();
    boolean mayHaveEnded = state.leases().hasUnreportedEnds();
    CompletableFuture<Long> tracked = lessor.renew(id);
    CompletableFuture<Lease> renewal =
        mayHaveEnded
            ? tracked.thenApplyAsync(ttlMillis -> stored(id), reader)
            : tracked.thenApply(ttlMillis -> lease(revision, id, ttlMillis));
    return renewal.exceptionallyCompose(
        failure -> isNotTracked(failure) ? renewScheduled(id) : renewal);
  }

  /** Reads the lease first, so that renewing one that does not exist writes nothing. */
  private CompletableFuture<Lease> renewScheduled(LeaseId id) {
    return CompletableFuture.supplyAsync(() -> stored(id), reader)
        .thenCompose(exists -> lessor.renewScheduled(id))
        .thenCompose(applied -> renewIfTracked(id))
        .thenApplyAsync(renewed -> stored(id), reader);
  }

  /** The write changes nothing if an earlier renewal has moved the lease to the heap. */
  private CompletableFuture<Long> renewIfTracked(LeaseId id) {
    CompletableFuture<Long> renewal = lessor.renew(id);
    return renewal.exceptionallyCompose(
        failure -> isNotTracked(failure) ? CompletableFuture.completedFuture(0L) : renewal);
  }

  private static boolean isNotTracked(Throwable failure) {
    return Futures.cause(failure) instanceof LeaseNotFoundException;
  }

  private Lease stored(LeaseId id) {
    return state.store().read(view -> lease(view.revision(), id, find(view, id).ttlMillis()));
  }

  private static LeaseCodec.Entry find(ReadView view, LeaseId id) {
    LeaseCodec.Entry lease = StoredLeases.find(view, id);
    if (lease == null) {
      throw new LeaseNotFoundException(id);
    }
    return lease;
  }

  private Lease lease(long revision, LeaseId id, long ttlMillis) {
    return new Lease(header(revision), id, Duration.ofMillis(ttlMillis));
  }

  @Override
  public CompletableFuture<LeaseStatus> timeToLive(LeaseId id, boolean withKeys, Duration timeout) {
    try {
      return CompletableFuture.completedFuture(status(id, withKeys));
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private LeaseStatus status(LeaseId id, boolean withKeys) {
    // Read first, because a catch-up advances the clock and moves deadlines.
    long before = lessor.timeNanos(term.get().value()).orElse(0);
    try (ReadView view = state.store().read()) {
      LeaseCodec.Entry lease = find(view, id);
      long remaining =
          lessor.remainingMillis(id).orElseGet(() -> remainingMillis(view, lease, before));
      return new LeaseStatus(
          header(view.revision()),
          id,
          Duration.ofMillis(lease.ttlMillis()),
          Duration.ofMillis(remaining),
          withKeys
              ? state.responses().give(meter -> StoredLeases.keys(view, id, meter))
              : List.of());
    }
  }

  /** Rounded up, so that the result is only zero if the lease has expired. */
  private static long remainingMillis(ReadView view, LeaseCodec.Entry lease, long nanos) {
    if (!lease.isScheduled()) {
      return lease.ttlMillis();
    }
    long now = Math.max(nanos, Objects.requireNonNull(StoredLeases.clock(view.snapshot())).nanos());
    return Math.max(0, 1 + Math.floorDiv(lease.deadlineNanos() - now - 1, 1_000_000L));
  }

  @Override
  public LocalRenewals localRenewals() {
    return state.threads().dispatcher().isInline()
        ? new LessorRenewals(state, lessor.expectedRenewals())
        : LocalRenewals.NONE;
  }

  private Header header(long revision) {
    return new Header(state.self(), Revision.of(revision), term.get());
  }
}
