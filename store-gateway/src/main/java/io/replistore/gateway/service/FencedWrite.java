package io.replistore.gateway.service;

import io.replistore.api.AsyncStore;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.gateway.auth.Users;
import io.replistore.gateway.translate.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A write that is authorized atomically: its transaction also compares that the users are still
 * those of the permit. If they are not, nothing is written, and the request is authorized again and
 * retried. The compare adds no revision and no round trip.
 *
 * <p>Two kinds of write cannot carry the compare: one that is so close to the store's limits that
 * the compare would exceed them, and one through a view of {@code viewFor}, whose keys need not
 * include the users. These are authorized after a read barrier instead, so they miss only an auth
 * change that is committed while they are in flight.
 */
final class FencedWrite {
  private static final Set<String> LIMITS_OF_THE_WHOLE =
      Set.of("txnOpsMax", "txnDepthMax", "requestBytesMax");

  private final AsyncStore store;
  private final TxnRequest request;
  private final Permit permit;
  private final long deadlineNanos;

  private FencedWrite(Caller caller, AsyncStore store, TxnRequest request) {
    this.store = store;
    this.request = request;
    this.permit = caller.permit();
    this.deadlineNanos = System.nanoTime() + caller.timeout().toNanos();
  }

  /** Commits {@code request} if the caller is authorized at the revision of the commit. */
  static CompletableFuture<TxnResult> commit(Caller caller, TxnRequest request) {
    return new FencedWrite(caller, caller.async(), request).attempt(caller.timeout());
  }

  /**
   * The same for one operation.
   *
   * @param returnsKeys if not, the response is so small that another thread would cost more
   */
  static CompletableFuture<OpResult> commit(Caller caller, Op op, boolean returnsKeys) {
    AsyncStore store = returnsKeys ? caller.async() : caller.direct();
    return new FencedWrite(caller, store, TxnRequest.when().then(op))
        .attempt(caller.timeout())
        .thenApply(result -> result.results().get(0));
  }

  private CompletableFuture<TxnResult> attempt(Duration timeout) {
    if (!permit.seesUsers()) {
      return afterBarrier(timeout);
    }
    Users users = permit.users();
    try {
      return store
          .txn(fenced(users.areUnchanged()), o -> o.timeout(timeout))
          .thenCompose(result -> outcome(result, users));
    } catch (LimitExceededException e) {
      if (!LIMITS_OF_THE_WHOLE.contains(e.limit())) {
        throw e;
      }
      return afterBarrier(timeout);
    }
  }

  /** Nesting counts against the limit of operations, so it is only used to fence both branches. */
  private boolean isNested() {
    return !request.failure().isEmpty();
  }

  private TxnRequest fenced(Compare fence) {
    if (isNested()) {
      return TxnRequest.when(fence).then(Op.nested(request));
    }
    List<Compare> compares = new ArrayList<>(request.compares().size() + 1);
    compares.add(fence);
    compares.addAll(request.compares());
    return new TxnRequest(compares, request.success(), List.of());
  }

  private CompletableFuture<TxnResult> outcome(TxnResult result, Users fencedWith) {
    if (result.succeeded()) {
      return CompletableFuture.completedFuture(
          isNested() ? (TxnResult) result.results().get(0) : result);
    }
    if (isNested() || request.compares().isEmpty()) {
      return permit.refresh(remaining()).thenCompose(granted -> attempt(remaining()));
    }
    // Either the fence or a compare of the client has failed.
    return permit
        .confirm(result.revision())
        .thenCompose(
            granted ->
                permit.users().isSameAs(fencedWith)
                    ? CompletableFuture.completedFuture(result)
                    : attempt(remaining()));
  }

  private CompletableFuture<TxnResult> afterBarrier(Duration timeout) {
    return permit
        .refresh(timeout)
        .thenCompose(granted -> store.txn(request, o -> o.timeout(remaining())));
  }

  private Duration remaining() {
    long nanos = deadlineNanos - System.nanoTime();
    if (nanos <= 0) {
      throw Refusal.TIMED_OUT.exception();
    }
    return Duration.ofNanos(nanos);
  }
}
