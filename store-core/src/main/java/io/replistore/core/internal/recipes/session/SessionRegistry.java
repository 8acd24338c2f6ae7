package io.replistore.core.internal.recipes.session;

import io.replistore.api.AsyncStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Pauses;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The sessions of one store: those opened explicitly, and the default one that recipes share. */
public final class SessionRegistry implements AutoCloseable {
  private static final Log log = Slf4jLog.of(SessionRegistry.class);

  private final RecipeStore store;
  private final RecipeContext context;
  private final SessionOptions defaults;
  private final SessionGrants grants = new SessionGrants();
  private final FailedAssertions assertions = FailedAssertions.current();
  private final SessionJournal journal;
  private final Revocations revocations;
  private volatile long openedRevision;
  private final GracePeriod gracePeriod;
  private final Pauses pauses;
  private final OpenWork work;
  private final Set<SessionLease> kept = ConcurrentHashMap.newKeySet();
  private final Map<Class<?>, Object> common = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> whenClosed = new CompletableFuture<>();
  private volatile boolean closed;

  /** The shared session, possibly still being opened; null before the first use. */
  private final AtomicReference<@Nullable CompletableFuture<SessionLease>> shared =
      new AtomicReference<>();

  /** The sessions of {@code store}, which is not accessed until one is needed. */
  public SessionRegistry(RecipeStore store, RecipeContext context) {
    this(store, context, SessionOptions.DEFAULT);
  }

  /** The same with other {@link #defaults}. */
  public SessionRegistry(RecipeStore store, RecipeContext context, SessionOptions defaults) {
    this(store, context, defaults, SessionJournal.NONE);
  }

  /** The same for a process that records its sessions in {@code journal}. */
  public SessionRegistry(
      RecipeStore store, RecipeContext context, SessionOptions defaults, SessionJournal journal) {
    this.defaults = defaults.ttl(limited(defaults.ttl(), context.limits()));
    this.store = store;
    this.context = context;
    this.journal = journal;
    this.revocations = new Revocations(context, journal);
    this.gracePeriod = new GracePeriod(store);
    this.pauses = new Pauses(context.ticker());
    this.work = new OpenWork(context.async().isInline());
  }

  static Duration limited(Duration ttl, StoreLimits limits) {
    return ttl.compareTo(limits.leaseTtlMax()) < 0 ? ttl : limits.leaseTtlMax();
  }

  /** Notes the revision with which the application received a member's store. */
  public void onOpened(long revision) {
    openedRevision = revision;
  }

  /**
   * Whether {@code revision} had been written when the application received this member's store.
   */
  public boolean precedesOpen(long revision) {
    return revision <= openedRevision;
  }

  /** The options of the default session, and those that other sessions start from. */
  public SessionOptions defaults() {
    return defaults;
  }

  public RecipeContext context() {
    return context;
  }

  /** For handlers, whose threads are created after the store has opened. */
  public FailedAssertions assertions() {
    return assertions;
  }

  /** Pauses that end early when the store closes. */
  public Pauses pauses() {
    return pauses;
  }

  /** What the store drains before it closes the sessions. */
  public OpenWork work() {
    return work;
  }

  SessionJournal journal() {
    return journal;
  }

  Revocations revocations() {
    return revocations;
  }

  GracePeriod gracePeriod() {
    return gracePeriod;
  }

  /**
   * State that all recipes of a kind share in this process, such as shared watchers.
   *
   * @param kind identifies the state
   * @param first creates it on first use
   */
  public <T> T common(Class<T> kind, Supplier<T> first) {
    return kind.cast(common.computeIfAbsent(kind, absent -> first.get()));
  }

  /** Sets the {@linkplain #common common state} of a {@code kind}, before any recipe uses it. */
  public <T> void share(Class<T> kind, T state) {
    common.put(kind, state);
  }

  /** The recipes of the store that cannot work. */
  public BlockedRecipes blocked() {
    return context().blocked();
  }

  /** Whether a session of this store renews {@code lease}. Visits all of them. */
  public boolean keeps(LeaseId lease) {
    return kept.stream().anyMatch(session -> session.id().equals(lease));
  }

  /** Calls {@code task}, which must not block, when the store closes. It cannot be removed. */
  public void onClose(Runnable task) {
    var _ = whenClosed.thenRun(task);
  }

  public void checkOpen() {
    if (closed) {
      throw new StoreClosedException();
    }
  }

  /** The shared session. A new one is opened if the last was lost or failed to open. */
  public CompletableFuture<SessionLease> shared() {
    while (true) {
      CompletableFuture<SessionLease> current = shared.get();
      if (current != null && !isUnusable(current)) {
        return current;
      }
      CompletableFuture<SessionLease> next = new CompletableFuture<>();
      if (shared.compareAndSet(current, next)) {
        try {
          grantShared(next);
        } catch (RuntimeException | Error e) {
          next.completeExceptionally(e); // Otherwise all callers would wait forever.
          throw e;
        }
        return next;
      }
    }
  }

  private static boolean isUnusable(CompletableFuture<SessionLease> opened) {
    return opened.isCompletedExceptionally() || (opened.isDone() && !opened.join().isAlive());
  }

  private void grantShared(CompletableFuture<SessionLease> promise) {
    // Queue consumers need a session to drain a full store.
    AsyncStore reserve = store.withReserve().async();
    var _ =
        opening(sentNanos ->
            grants
                .grant(reserve.leases(), defaults.ttl())
                .thenApply(lease -> keep(reserve, lease, sentNanos, defaults))
                .whenComplete((lease, failure) -> {
                  if (failure == null) {
                    promise.complete(lease);
                  } else {
                    promise.completeExceptionally(notOpened(failure));
                  }
                }));
  }

  /** Opens a dedicated session for {@code store}, on the caller's thread. */
  public BoundSession open(RecipeStore store, SessionOptions options) {
    SafetyMargins.check(options);
    try {
      return opening(sentNanos -> {
        Lease granted = grants.grant(store.withReserve().leases(), options.ttl()).join();
        return new BoundSession(keep(store.async(), granted, sentNanos, options), store, this);
      });
    } catch (CompletionException e) {
      throw notOpened(e);
    }
  }

  /** Opens a dedicated session for {@code store} without blocking. */
  public CompletableFuture<BoundSession> openLater(RecipeStore store, SessionOptions options) {
    SafetyMargins.check(options);
    return opening(sentNanos ->
        grants
            .grant(store.async().leases(), options.ttl())
            .handle((lease, failure) -> {
              if (failure != null) {
                throw notOpened(failure);
              }
              return new BoundSession(keep(store.async(), lease, sentNanos, options), store, this);
            }));
  }

  /** Passes the time to {@code open}. A manual clock must not move until renewals are scheduled. */
  private <T> T opening(LongFunction<T> open) {
    return context.async().dispatcher().atomically(() -> open.apply(context.ticker().nanos()));
  }

  /** After an unknown outcome there may be a lease, but it has no keys: retrying is safe. */
  private static StoreException notOpened(Throwable failure) {
    StoreException cause = RequestFailures.asStoreException(failure);
    return cause instanceof IndeterminateException
        ? new UnavailableException("failed to open a session; safe to retry", cause)
        : cause;
  }

  private SessionLease keep(
      AsyncStore store, Lease granted, long sentNanos, SessionOptions options) {
    Duration margin = SafetyMargins.of(options, granted.ttl());
    SessionLease lease =
        new SessionLease(store, context, granted, sentNanos, revocations, margin, this::onEnd);
    // A crashed process needs no time to stop, and a long TTL must not delay its successor.
    journal.add(granted.id(), options.safetyMargin().orElse(Duration.ZERO));
    kept.add(lease);
    lease.start();
    if (closed) {
      lease.end(LossReason.STORE_CLOSED);
      throw new StoreClosedException();
    }
    return lease;
  }

  private void onEnd(SessionLease lease) {
    kept.remove(lease);
    if (lease.loss().reason() == LossReason.EXPIRED) {
      journal.remove(lease.id());
    }
  }

  /**
   * Revokes the lease of a session whose process has ended. What that process had begun, such as a
   * request to another system, gets {@code safetyMargin} to finish. Does not block.
   */
  public void revokeOrphan(LeaseId lease, Duration safetyMargin) {
    revocations.addAfter(safetyMargin, new Revocation(store.async(), lease));
  }

  /** Ends all sessions, because their leases belong to a history that no longer exists. */
  public void loseAll() {
    kept.forEach(lease -> lease.end(LossReason.EXPIRED));
  }

  /** Ends all sessions and revokes their leases, as far as the grace period allows. */
  @Override
  public void close() {
    closed = true;
    pauses.close();
    revocations.close();
    List<CompletableFuture<Void>> revoked =
        kept.stream()
            .filter(lease -> lease.end(LossReason.STORE_CLOSED))
            .map(lease -> lease.revocation().send())
            .toList();
    whenClosed.complete(null);
    context.events().flush();
    var all = CompletableFuture.allOf(revoked.toArray(CompletableFuture<?>[]::new));
    if (!revoked.isEmpty() && !GracePeriod.await(all, gracePeriod.next())) {
      log.info("closed sessions without revoking their leases; the leases will expire");
    }
  }

  /**
   * How long a close waits for the store. Anything not released by then is released later or ends
   * with its lease. After one close has timed out with no leader, later ones do not wait until
   * there is a leader again. Otherwise the last members of a cluster that is shutting down would
   * wait once for everything they have open.
   */
  public static final class GracePeriod {
    private static final Duration LONGEST = Duration.ofSeconds(2);

    /** Long enough to send the request. */
    private static final Duration SHORTEST = Duration.ofMillis(1);

    private final RecipeStore store;
    private volatile boolean isUnreachable;

    GracePeriod(RecipeStore store) {
      this.store = store;
    }

    /** The timeout for a release request. */
    public Duration next() {
      isUnreachable = isUnreachable && store.cluster().leader().isEmpty();
      return isUnreachable ? SHORTEST : LONGEST;
    }

    /** Waits for {@code release}, and returns whether it succeeded in time. */
    static boolean await(CompletableFuture<Void> release, Duration timeout) {
      try {
        release.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return true;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      } catch (ExecutionException | TimeoutException e) {
        return false;
      }
    }

    /** A request timed out. */
    public void onNoResponse() {
      isUnreachable = true;
    }
  }
}
