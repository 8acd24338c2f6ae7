package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Finds all errors in a request. A store may report any one of them, with the correct details. The
 * probe queries the store itself for state, since a failed request changes nothing.
 *
 * @param revision the current revision
 * @param compactRevision negative if never compacted
 * @param txnOpsMax the maximum number of operations in a transaction
 */
record FaultProbe(StoreUnderTest store, long revision, long compactRevision, int txnOpsMax) {
  private static final Duration TTL_MAX = Duration.ofSeconds(9_000_000_000L);
  private static final Set<String> NEED_KEY = Set.of("put", "range", "delete", "compare");

  /** Whether {@code fault} and {@code error} have the same type and details. */
  static boolean isSame(StoreException fault, StoreException error) {
    if (fault instanceof LimitExceededException real && error instanceof LimitExceededException e) {
      // A store may stop counting at the first operation over the limit.
      return real.limit().equals(e.limit())
          && real.maximum() == e.maximum()
          && e.actual() > e.maximum();
    }
    return fault.getClass() == error.getClass() && fault.getMessage().equals(error.getMessage());
  }

  /** The faults of a recorded request. */
  List<StoreException> faults(JsonNode op) {
    if (lacksKey(op)) {
      return Stream.concat(Stream.of(new EmptyKeyException()), tooManyOps(listsOf(op))).toList();
    }
    return switch (op.path("type").asText()) {
      case "put", "range" -> faults(Stream.of(RequestReader.op(op))).toList();
      case "txn" -> faults(RequestReader.txn(op));
      case "compact" -> ofRevision(op.path("rev").asLong(), compactRevision + 1).toList();
      case "watch" -> ofWatch(RequestReader.watchRange(op)).toList();
      case "leaseGrant" -> ofGrant(LeaseId.of(op.path("id").asLong()), op.path("ttl").asLong());
      default -> ofLease(LeaseId.of(op.path("id").asLong())).toList();
    };
  }

  private static boolean lacksKey(JsonNode op) {
    if (op.path("type").asText().equals("txn")) {
      return Stream.of("compare", "success", "failure")
          .flatMap(list -> StreamSupport.stream(op.path(list).spliterator(), false))
          .anyMatch(FaultProbe::lacksKey);
    }
    return NEED_KEY.contains(op.path("type").asText("compare")) && !op.has("key");
  }

  private static int listsOf(JsonNode op) {
    return Stream.of("compare", "success", "failure")
        .mapToInt(list -> op.path(list).size())
        .max()
        .orElse(0);
  }

  private Stream<StoreException> tooManyOps(int ops) {
    return Stream.of(ops)
        .filter(actual -> actual > txnOpsMax)
        .map(actual -> new LimitExceededException("txnOpsMax", actual, txnOpsMax));
  }

  /** The faults of a transaction. */
  List<StoreException> faults(TxnRequest request) {
    Stream<StoreException> shape =
        Stream.concat(
            tooManyOps(TxnShape.cost(request)),
            TxnShape.keysChangedTwice(request).stream().map(DuplicateKeyException::new));
    return Stream.concat(shape, faults(path(request))).toList();
  }

  /** The operations that the transaction would execute, flattened. */
  private Stream<Op> path(TxnRequest request) {
    if (request.compares().size() > txnOpsMax) {
      return Stream.empty(); // The branch cannot be determined.
    }
    TxnRequest comparesOnly = new TxnRequest(request.compares(), List.of(), List.of());
    List<Op> branch = store.txn(comparesOnly).succeeded() ? request.success() : request.failure();
    return branch.stream()
        .flatMap(op -> op instanceof Op.Nested inner ? path(inner.request()) : Stream.of(op));
  }

  private Stream<StoreException> faults(Stream<Op> path) {
    return path.flatMap(op -> {
      if (op instanceof Op.Put put) {
        return ofPut(put);
      }
      return op instanceof Op.Range range ? ofRange(range) : Stream.empty();
    });
  }

  private Stream<StoreException> ofPut(Op.Put put) {
    LeaseId lease = put.options().lease();
    boolean needsKey =
        put.value() == null || put.options().leaseMode() == PutOptions.LeaseMode.KEEP;
    Stream<StoreException> ofKey =
        needsKey && count(put) == 0
            ? Stream.of(new KeyNotFoundException(put.key()))
            : Stream.empty();
    return lease.isNone() ? ofKey : Stream.concat(ofKey, ofLease(lease));
  }

  private long count(Op.Put put) {
    return store.range(KeyRange.single(put.key()), RangeOptions.DEFAULT.countOnly()).count();
  }

  private Stream<StoreException> ofRange(Op.Range range) {
    return range.options().read().atRevision().stream()
        .flatMap(requested -> ofRevision(requested.value(), compactRevision));
  }

  private Stream<StoreException> ofRevision(long revisionNumber, long lowest) {
    Revision requested = Revision.of(revisionNumber);
    if (revisionNumber < lowest) {
      return Stream.of(new CompactedException(requested, Revision.of(compactRevision)));
    }
    return revisionNumber > revision
        ? Stream.of(new FutureRevisionException(requested, Revision.of(revision)))
        : Stream.empty();
  }

  private static Stream<StoreException> ofWatch(KeyRange range) {
    return range.isEmpty()
        ? Stream.of(new InvalidRangeException(range.start(), range.start()))
        : Stream.empty();
  }

  private List<StoreException> ofGrant(LeaseId id, long seconds) {
    Duration ttl = Duration.ofSeconds(seconds);
    Stream<StoreException> ofTtl =
        ttl.compareTo(TTL_MAX) > 0
            ? Stream.of(new InvalidDurationException("ttl", ttl, TTL_MAX))
            : Stream.empty();
    Stream<StoreException> ofId =
        exists(id) ? Stream.of(new LeaseExistsException(id)) : Stream.empty();
    return Stream.concat(ofTtl, ofId).toList();
  }

  private Stream<StoreException> ofLease(LeaseId id) {
    return exists(id) ? Stream.empty() : Stream.of(new LeaseNotFoundException(id));
  }

  private boolean exists(LeaseId id) {
    return store.leases().leases().contains(id);
  }
}
