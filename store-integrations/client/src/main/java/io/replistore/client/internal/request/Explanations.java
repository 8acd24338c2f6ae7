package io.replistore.client.internal.request;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Turns rejections into the exceptions of a member. etcd's errors name no key, lease or revision,
 * so those come from the request, or from further reads if it has several candidates.
 */
record Explanations(
    Calls calls,
    Position position,
    BiFunction<TxnRequest, Deadline, CompletableFuture<TxnResult>> query,
    LeaseRequests leases,
    Watchers watchers,
    StoreLimits limits) {
  /** How long to wait for the compact revision. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** {@code failure} itself, unless it is a rejection that does not fit its request. */
  static StoreException unexplained(Throwable failure) {
    return Futures.cause(failure) instanceof CallFailure rejection
        ? new UnavailableException(
            "the server has rejected the request: " + rejection.getMessage(), rejection)
        : RequestFailures.asStoreException(failure);
  }

  CompletableFuture<StoreException> of(Throwable failure, Op request, Deadline deadline) {
    Rejection rejection = CallFailure.rejectionOf(failure);
    List<Op> all = ops(request).toList();
    Predicate<Op> mayBeCause = op -> mayBeCause(rejection, op);
    List<Op> candidates = all.stream().filter(mayBeCause).toList();
    if (rejection == Rejection.TOO_MANY_OPERATIONS) {
      return completedFuture(
          new LimitExceededException(
              "the server's txnOpsMax", all.size(), Math.min(limits.txnOpsMax(), all.size() - 1)));
    }
    if (candidates.isEmpty()) {
      return completedFuture(unexplained(failure));
    }
    if (candidates.size() == 1) {
      return explain(rejection, candidates, deadline);
    }
    // Only the operations of the branches that were taken can be at fault.
    TxnRequest txn = ((Op.Nested) request).request();
    return query
        .apply(conditions(txn), deadline)
        .handle((result, unknown) ->
            result == null ? candidates : taken(txn, result).filter(mayBeCause).toList())
        .thenCompose(taken -> explain(rejection, taken.isEmpty() ? candidates : taken, deadline));
  }

  private static boolean mayBeCause(Rejection rejection, Op op) {
    return switch (rejection) {
      case COMPACTED, FUTURE_REVISION ->
          op instanceof Op.Range read && read.options().read().atRevision().isPresent();
      case LEASE_NOT_FOUND -> op instanceof Op.Put put && !put.options().lease().isNone();
      case KEY_NOT_FOUND ->
          op instanceof Op.Put put
              && (put.value() == null || put.options().leaseMode() == PutOptions.LeaseMode.KEEP);
      default -> false;
    };
  }

  private CompletableFuture<StoreException> explain(
      Rejection rejection, List<Op> candidates, Deadline deadline) {
    Stream<Op.Put> puts = candidates.stream().map(Op.Put.class::cast);
    if (rejection == Rejection.LEASE_NOT_FOUND) {
      return firstMissing(
              puts.map(put -> put.options().lease()).distinct().toList(),
              id -> leaseExists(id, deadline))
          .thenApply(LeaseNotFoundException::new);
    }
    if (rejection == Rejection.KEY_NOT_FOUND) {
      return firstMissing(puts.map(Op.Put::key).toList(), key -> keyExists(key, deadline))
          .thenApply(KeyNotFoundException::new);
    }
    List<Op.Range> reads =
        candidates.stream()
            .map(Op.Range.class::cast)
            .sorted(Comparator.comparing(Explanations::pinnedAt))
            .toList();
    Op.Range oldest = reads.getFirst();
    return rejection == Rejection.COMPACTED
        ? compacted(oldest.range().start(), pinnedAt(oldest), pinnedAt(oldest).next())
        : future(pinnedAt(reads.getLast()));
  }

  /** {@code txn} with nothing but its compares and those of its nested transactions. */
  private static TxnRequest conditions(TxnRequest txn) {
    UnaryOperator<List<Op>> nested =
        ops ->
            ops.stream()
                .filter(Op.Nested.class::isInstance)
                .map(op -> Op.nested(conditions(((Op.Nested) op).request())))
                .toList();
    return new TxnRequest(txn.compares(), nested.apply(txn.success()), nested.apply(txn.failure()));
  }

  /** The operations that {@code txn} runs, given the result of its {@link #conditions}. */
  private static Stream<Op> taken(TxnRequest txn, TxnResult result) {
    Iterator<OpResult> inner = result.results().iterator();
    List<Op> taken = new ArrayList<>();
    for (Op op : result.succeeded() ? txn.success() : txn.failure()) {
      taken.addAll(
          op instanceof Op.Nested nested
              ? taken(nested.request(), (TxnResult) inner.next()).toList()
              : List.of(op));
    }
    return taken.stream();
  }

  private CompletableFuture<Boolean> keyExists(Bytes key, Deadline deadline) {
    return query
        .apply(TxnRequest.when(Compare.exists(key)), deadline)
        .thenApply(TxnResult::succeeded);
  }

  CompletableFuture<StoreException> ofCompaction(Throwable failure, Revision revision) {
    return switch (CallFailure.rejectionOf(failure)) {
      case COMPACTED -> compacted(KeyRange.all().start(), revision, revision);
      case FUTURE_REVISION -> future(revision);
      default -> completedFuture(unexplained(failure));
    };
  }

  private CompletableFuture<StoreException> future(Revision requested) {
    return completedFuture(
        new FutureRevisionException(
            requested, Revision.of(Math.min(position.revision(), requested.value() - 1))));
  }

  /** Only a watch from a compacted revision reveals the compact revision. */
  private CompletableFuture<StoreException> compacted(
      Bytes key, Revision requested, Revision atLeast) {
    CompletableFuture<Revision> oldest = new CompletableFuture<>();
    Watcher probe =
        watchers.open(
            KeyRange.single(key),
            WatchOptions.DEFAULT.from(Revision.of(1)).withoutPuts().withoutDeletes(),
            signal ->
                oldest.complete(
                    signal instanceof WatchSignal.Compacted ended
                        ? ended.compactRevision()
                        : atLeast),
            Runnable::run);
    probe.requestProgress();
    var _ = calls.pause(PROBE_TIMEOUT).thenRun(() -> oldest.complete(atLeast));
    return oldest.thenApply(revision -> {
      probe.close();
      return new CompactedException(requested, Collections.max(List.of(revision, atLeast)));
    });
  }

  private CompletableFuture<Boolean> leaseExists(LeaseId id, Deadline deadline) {
    return leases
        .timeToLive(id, false, deadline)
        .handle((status, failure) ->
            failure == null || !(Futures.cause(failure) instanceof LeaseNotFoundException));
  }

  /** The first candidate that does not exist; the last one if all others do. */
  private static <T> CompletableFuture<T> firstMissing(
      List<T> candidates, Function<T, CompletableFuture<Boolean>> exists) {
    T first = candidates.getFirst();
    return candidates.size() == 1
        ? completedFuture(first)
        : exists
            .apply(first)
            .exceptionally(failure -> true)
            .thenCompose(isThere ->
                isThere
                    ? firstMissing(candidates.subList(1, candidates.size()), exists)
                    : completedFuture(first));
  }

  private static Stream<Op> ops(Op op) {
    return op instanceof Op.Nested nested
        ? Stream.concat(nested.request().success().stream(), nested.request().failure().stream())
            .flatMap(Explanations::ops)
        : Stream.of(op);
  }

  private static Revision pinnedAt(Op.Range read) {
    return read.options().read().atRevision().orElseThrow();
  }
}
