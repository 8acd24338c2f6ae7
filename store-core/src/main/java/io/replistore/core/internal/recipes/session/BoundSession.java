package io.replistore.core.internal.recipes.session;

import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.LeaseTimeouts;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.SessionRegistry.GracePeriod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A session for the store or one of its namespaces, as the recipes use it. */
public final class BoundSession implements SessionSource {
  private static final Log log = Slf4jLog.of(BoundSession.class);

  private final SessionLease lease;
  private final RecipeStore store;
  private final SessionRegistry registry;
  private final FenceKey fenceKey;

  public BoundSession(SessionLease lease, RecipeStore store, SessionRegistry registry) {
    this.lease = lease;
    this.store = store;
    this.registry = registry;
    this.fenceKey = new FenceKey(lease, store);
  }

  public SessionLease sessionLease() {
    return lease;
  }

  @Override
  public RecipeStore store() {
    return store;
  }

  @Override
  public SessionRegistry registry() {
    return registry;
  }

  public GracePeriod gracePeriod() {
    return registry.gracePeriod();
  }

  @Override
  public void checkPermitted(String operation) {
    // Permission to open a session implies permission to use it.
  }

  @Override
  public void checkUsable() {
    Optional<LossReason> lost = lossReason();
    if (lost.isPresent()) {
      throw failure(lost.get());
    }
  }

  @Override
  public boolean isReplaced() {
    return false;
  }

  @Override
  public CompletableFuture<BoundSession> next() {
    Optional<LossReason> lost = lossReason();
    return lost.isEmpty()
        ? CompletableFuture.completedFuture(this)
        : CompletableFuture.failedFuture(failure(lost.get()));
  }

  /**
   * The exception for a call that held nothing when its session ended because of {@code reason}.
   */
  public static StoreException failure(LossReason reason) {
    return reason == LossReason.STORE_CLOSED
        ? new StoreClosedException()
        : new SessionLostException(reason);
  }

  /** The exception for using something that was held and then lost because of {@code reason}. */
  public static StoreException loss(LossReason reason, String hold, String remedy) {
    return reason == LossReason.STORE_CLOSED
        ? new StoreClosedException()
        : new HoldLostException(reason, hold, remedy);
  }

  /** The exception for a request that was rejected because the lease no longer exists. */
  public SessionLostException leaseNotFound() {
    lease.renew(); // detects the loss and notifies the listeners
    return new SessionLostException(LossReason.EXPIRED);
  }

  /** The gate that fences requests with an unknown outcome. */
  public FenceKey fenceKey() {
    return fenceKey;
  }

  /**
   * Sends a transaction without blocking. {@code then} gets either its result or its failure; the
   * other is null.
   */
  public void send(
      TxnRequest request, BiConsumer<@Nullable TxnResult, @Nullable StoreException> then) {
    send(request, o -> o, then);
  }

  public void send(
      TxnRequest request,
      UnaryOperator<TxnOptions> options,
      BiConsumer<@Nullable TxnResult, @Nullable StoreException> then) {
    var _ =
        Futures.of(() -> store.async().txn(request, options))
            .whenComplete((response, failure) ->
                then.accept(response, failure == null ? null : failure(Futures.cause(failure))));
  }

  /**
   * Sends a best-effort cleanup without blocking. Its conditions are checked on this member first,
   * so it costs no write when there is nothing to clean up.
   */
  public void sendIfApplicable(TxnRequest cleanup) {
    send(
        new TxnRequest(cleanup.compares(), List.of(), List.of()),
        TxnOptions::serializable,
        (seen, failure) -> {
          if (seen != null && seen.succeeded()) {
            send(cleanup, (done, _) -> {});
          }
        });
  }

  /**
   * After an Error such as OutOfMemoryError, the request may have been applied and must be undone.
   */
  private static StoreException failure(Throwable cause) {
    return cause instanceof Error
        ? new IndeterminateException(
            "the request failed with an Error; its outcome is unknown", cause)
        : RequestFailures.asStoreException(cause);
  }

  /** Like {@link #send}, but blocks for the response, within the timeout of {@code timing}. */
  public void sendAndWait(
      TxnRequest request,
      RequestTimeouts timing,
      BiConsumer<@Nullable TxnResult, @Nullable StoreException> then) {
    TxnResult response = null;
    StoreException failure = null;
    try {
      response = Txns.commit(store, request, timing);
    } catch (StoreException e) {
      failure = e;
    } catch (Error e) {
      then.accept(null, failure(e));
      throw e;
    }
    then.accept(response, failure);
  }

  public LeaseId lease() {
    return lease.id();
  }

  public boolean isAlive() {
    return lease.isAlive();
  }

  /** Why it has ended; empty while it is alive. */
  public Optional<LossReason> lossReason() {
    return lease.isAlive() ? Optional.empty() : Optional.ofNullable(lease.loss().reason());
  }

  /**
   * Ends it and revokes the lease, on the caller's thread with a blocking call: waiting for a
   * future here could deadlock, if the caller is a thread that completes futures.
   */
  public void close() {
    if (!lease.end(LossReason.CLOSED)) {
      return;
    }
    Duration timeout = gracePeriod().next();
    Deadline deadline = Deadline.inRealTime(timeout);
    try {
      LeaseTimeouts.of(store.leases()).withTimeout(timeout).revoke(lease.id());
      registry.journal().remove(lease.id());
    } catch (LeaseNotFoundException | StoreClosedException e) {
      registry.journal().remove(lease.id());
      log.debug("closed a session whose lease had already ended", e);
    } catch (NotPermittedException e) {
      // The lease has a key outside of the namespace. The deadline rules out a deadlock.
      GracePeriod.await(revokeLater(), deadline.left());
    } catch (StoreException e) {
      gracePeriod().onNoResponse();
      var _ = revokeLater();
    }
  }

  private CompletableFuture<Void> revokeLater() {
    return registry.revocations().add(lease.revocation());
  }
}
