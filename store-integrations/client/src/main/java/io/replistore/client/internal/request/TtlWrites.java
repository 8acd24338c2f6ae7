package io.replistore.client.internal.request;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.frontend.Touches;
import io.replistore.core.internal.frontend.Touches.OwnLease;
import io.replistore.core.internal.frontend.TxnPuts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends puts with a TTL as they are to a gateway that confirms it, and otherwise with leases. */
final class TtlWrites {

  /** After this time, the server may have been upgraded. */
  private static final long RECHECK_NANOS = Duration.ofSeconds(10).toNanos();

  private final Calls calls;
  private final LeaseRequests leases;
  private volatile boolean isConfirmed;
  private volatile long checkAtNanos = System.nanoTime();

  TtlWrites(Calls calls, LeaseRequests leases) {
    this.calls = calls;
    this.leases = leases;
  }

  /** Calls {@code write} with a form of {@code request} that the server accepts. */
  <T> CompletableFuture<T> send(
      TxnRequest request, Deadline deadline, Function<TxnRequest, CompletableFuture<T>> write) {
    Supplier<CompletableFuture<T>> leased = () -> withLeases(request, deadline).thenCompose(write);
    return isSupported(deadline)
        .thenCompose(isSupported ->
            isSupported ? unlessRejected(write.apply(request), leased) : leased.get());
  }

  /** Behind one address, or after a rollback, another server may get the write. */
  private <T> CompletableFuture<T> unlessRejected(
      CompletableFuture<T> write, Supplier<CompletableFuture<T>> otherwise) {
    return write.exceptionallyCompose(failure -> {
      if (CallFailure.rejectionOf(failure) != Rejection.NO_KEY_TTL) {
        return write;
      }
      remember(false);
      return otherwise.get();
    });
  }

  private CompletableFuture<Boolean> isSupported(Deadline deadline) {
    if (isConfirmed || System.nanoTime() - checkAtNanos < 0) {
      return CompletableFuture.completedFuture(isConfirmed);
    }
    return Questions.ask(calls, ExtensionNames.KEY_TTL, "1", deadline)
        .thenApply(reply -> {
          remember(reply.isPresent());
          return reply.isPresent();
        });
  }

  private void remember(boolean isSupported) {
    isConfirmed = isSupported;
    checkAtNanos = System.nanoTime() + RECHECK_NANOS;
  }

  /** Replaces one TTL after the other by a lease, which the puts with that TTL share. */
  private CompletableFuture<TxnRequest> withLeases(TxnRequest request, Deadline deadline) {
    Optional<Duration> ttl = TxnPuts.firstTtl(request);
    if (ttl.isEmpty()) {
      return CompletableFuture.completedFuture(request);
    }
    return grant(ttl.get(), deadline)
        .exceptionally(failure -> {
          StoreException cause = Explanations.unexplained(failure);
          throw cause instanceof IndeterminateException
              ? new UnavailableException(
                  "the write was not sent, because its TTL got no lease", cause)
              : cause;
        })
        .thenCompose(lease ->
            withLeases(
                TxnPuts.map(request, put -> put.ttl().equals(ttl) ? put.lease(lease.id()) : put),
                deadline));
  }

  /** A substitute's ID has few random bits, so it may be taken. */
  private CompletableFuture<Lease> grant(Duration ttl, Deadline deadline) {
    return leases
        .grant(Touches.newSubstitute(), ttl, deadline)
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof LeaseExistsException
                ? grant(ttl, deadline)
                : CompletableFuture.failedFuture(failure));
  }

  /** Those of {@code keys} that have a TTL. */
  CompletableFuture<Map<Bytes, OwnLease>> ownLeases(
      List<Bytes> keys,
      Function<Op.Range, CompletableFuture<RangeResult>> read,
      Deadline deadline) {
    Map<Bytes, OwnLease> own = new ConcurrentHashMap<>();
    return CompletableFuture.allOf(
            keys.stream()
                .map(key ->
                    read.apply((Op.Range) Op.get(key))
                        .thenCompose(found -> addOwnLease(found.first(), own, deadline)))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> own);
  }

  private CompletableFuture<Void> addOwnLease(
      @Nullable KeyValue entry, Map<Bytes, OwnLease> own, Deadline deadline) {
    LeaseId id = entry == null ? LeaseId.NONE : entry.lease();
    boolean mayBeOwn =
        entry != null
            && Touches.isGrantedBetween(
                id, entry.createRevision().value(), entry.modRevision().value());
    if (entry == null || !(mayBeOwn || Touches.isSubstitute(id))) {
      return CompletableFuture.completedFuture(null);
    }
    return leases
        .timeToLive(id, mayBeOwn, deadline)
        .thenAccept(status -> {
          if (status.keys().size() <= 1) {
            own.put(entry.key(), new OwnLease(id, status.granted()));
          }
        })
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof LeaseNotFoundException
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
  }
}
