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
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.time.Deadline;
import io.replistore.core.util.Futures;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns rejections into the exceptions of a member. etcd's errors name no key, lease or revision,
 * so those come from the request, or from further reads if it has several candidates.
 */
record Explanations(
    Calls calls,
    Position position,
    BiFunction<Bytes, Deadline, CompletableFuture<Boolean>> keyExists,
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
    CompletableFuture<StoreException> otherwise = completedFuture(unexplained(failure));
    return switch (CallFailure.rejectionOf(failure)) {
      case COMPACTED ->
          pinnedReads(request)
              .min(Comparator.comparing(Explanations::pinnedAt))
              .map(read -> compacted(read.range().start(), pinnedAt(read), pinnedAt(read).next()))
              .orElse(otherwise);
      case FUTURE_REVISION ->
          pinnedReads(request)
              .map(Explanations::pinnedAt)
              .max(Comparator.naturalOrder())
              .map(this::future)
              .orElse(otherwise);
      case LEASE_NOT_FOUND -> {
        List<LeaseId> attached =
            puts(request)
                .map(put -> put.options().lease())
                .filter(id -> !id.isNone())
                .distinct()
                .toList();
        yield attached.isEmpty()
            ? otherwise
            : firstMissing(attached, id -> leaseExists(id, deadline))
                .thenApply(LeaseNotFoundException::new);
      }
      case KEY_NOT_FOUND -> {
        List<Bytes> needed =
            puts(request)
                .filter(
                    put ->
                        put.value() == null
                            || put.options().leaseMode() == PutOptions.LeaseMode.KEEP)
                .map(Op.Put::key)
                .toList();
        yield needed.isEmpty()
            ? otherwise
            : firstMissing(needed, key -> keyExists.apply(key, deadline))
                .thenApply(KeyNotFoundException::new);
      }
      case TOO_MANY_OPERATIONS -> {
        long count = ops(request).count();
        yield completedFuture(
            new LimitExceededException(
                "the server's txnOpsMax", count, Math.min(limits.txnOpsMax(), count - 1)));
      }
      default -> otherwise;
    };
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
    CompletableFuture<?> unused =
        calls.pause(PROBE_TIMEOUT).thenRun(() -> oldest.complete(atLeast));
    return oldest.thenApply(
        revision -> {
          probe.close();
          return new CompactedException(requested, Collections.max(List.of(revision, atLeast)));
        });
  }

  private CompletableFuture<Boolean> leaseExists(LeaseId id, Deadline deadline) {
    return leases
        .timeToLive(id, false, deadline)
        .handle(
            (status, failure) ->
                failure == null || !(Futures.cause(failure) instanceof LeaseNotFoundException));
  }

  /** The first candidate that does not exist; the last one if all others do. */
  private static <T> CompletableFuture<T> firstMissing(
      List<T> candidates, Function<T, CompletableFuture<Boolean>> exists) {
    T first = candidates.get(0);
    return candidates.size() == 1
        ? completedFuture(first)
        : exists
            .apply(first)
            .exceptionally(failure -> true)
            .thenCompose(
                isThere ->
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

  private static Stream<Op.Put> puts(Op request) {
    return ops(request).filter(Op.Put.class::isInstance).map(Op.Put.class::cast);
  }

  private static Stream<Op.Range> pinnedReads(Op request) {
    return ops(request)
        .filter(Op.Range.class::isInstance)
        .map(Op.Range.class::cast)
        .filter(read -> read.options().read().atRevision().isPresent());
  }

  private static Revision pinnedAt(Op.Range read) {
    return read.options().read().atRevision().orElseThrow();
  }
}
