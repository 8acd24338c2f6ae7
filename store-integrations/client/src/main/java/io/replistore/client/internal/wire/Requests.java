package io.replistore.client.internal.wire;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.watch.WatchOptions;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.KvPb.Compare.CompareResult;
import io.replistore.gateway.shaded.etcd.KvPb.Compare.CompareTarget;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest.SortOrder;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest.SortTarget;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCancelRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchProgressRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.google.protobuf.UnsafeByteOperations;
import java.util.Optional;

/** Converts requests to etcd's messages. */
public final class Requests {
  /** As the end of a range, a zero byte means that there is no end. */
  private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[] {0});

  /** The start and the end of a range without keys, for which a zero byte cannot be used. */
  private static final ByteString NOWHERE = ByteString.copyFrom(new byte[] {1});

  private Requests() {}

  private static ByteString bytes(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(UnsafeBytes.array(bytes));
  }

  private static ByteString start(KeyRange range) {
    return range.isEmpty() ? NOWHERE : bytes(range.start());
  }

  private static ByteString end(KeyRange range) {
    Bytes end = range.endExclusive();
    if (end == null) {
      return UNBOUNDED;
    }
    if (range.isEmpty()) {
      return NOWHERE;
    }
    return range.isSingle() ? ByteString.EMPTY : bytes(end);
  }

  /**
   * A TTL is sent as a lease of minus its milliseconds, with {@code ignore_lease}. That is invalid
   * in etcd's protocol, so a server without the extension rejects the put instead of dropping the
   * TTL.
   */
  public static KvPb.PutRequest put(Op.Put put) {
    Bytes value = put.value();
    PutOptions options = put.options();
    return KvPb.PutRequest.newBuilder()
        .setKey(bytes(put.key()))
        .setValue(value == null ? ByteString.EMPTY : bytes(value))
        .setIgnoreValue(value == null)
        .setLease(
            options
                .ttl()
                .map(ttl -> -ttl.plusNanos(999_999).toMillis())
                .orElse(options.lease().value()))
        .setIgnoreLease(
            options.ttl().isPresent() || options.leaseMode() == PutOptions.LeaseMode.KEEP)
        .setPrevKv(options.previous())
        .build();
  }

  public static KvPb.DeleteRangeRequest delete(Op.Delete delete) {
    return KvPb.DeleteRangeRequest.newBuilder()
        .setKey(start(delete.range()))
        .setRangeEnd(end(delete.range()))
        .setPrevKv(delete.options().previous())
        .build();
  }

  public static KvPb.RangeRequest range(Op.Range read, boolean isSerializable) {
    RangeOptions options = read.options();
    RevisionFilter filter = options.filter();
    KvPb.RangeRequest.Builder request =
        KvPb.RangeRequest.newBuilder()
            .setKey(start(read.range()))
            .setRangeEnd(end(read.range()))
            .setSerializable(isSerializable)
            // 0 would mean the newest revision. The store is as empty at 1 as it is at 0.
            .setRevision(options.read().atRevision().map(at -> Math.max(1, at.value())).orElse(0L))
            .setLimit(options.limit() == RangeOptions.UNLIMITED ? 0 : options.limit())
            .setKeysOnly(options.projection() == RangeOptions.Projection.KEYS_ONLY)
            .setCountOnly(options.projection() == RangeOptions.Projection.COUNT_ONLY)
            .setMinModRevision(bound(filter.minMod()))
            .setMaxModRevision(bound(filter.maxMod()))
            .setMinCreateRevision(bound(filter.minCreate()))
            .setMaxCreateRevision(bound(filter.maxCreate()));
    Sort sort = options.sort();
    if (!sort.equals(Sort.BY_KEY)) {
      request
          .setSortOrder(sort.descending() ? SortOrder.DESCEND : SortOrder.ASCEND)
          .setSortTarget(
              switch (sort.target()) {
                case KEY -> SortTarget.KEY;
                case VERSION -> SortTarget.VERSION;
                case CREATE_REVISION -> SortTarget.CREATE;
                case MOD_REVISION -> SortTarget.MOD;
                case VALUE -> SortTarget.VALUE;
              });
    }
    return request.build();
  }

  /** 0 means that there is no bound, so a bound of 0 is sent as one below it. */
  private static long bound(Optional<Revision> bound) {
    return bound.map(revision -> revision.value() == 0 ? -1 : revision.value()).orElse(0L);
  }

  /**
   * A transaction. etcd serves one without operations from stale data, so such a linearizable one
   * gets an operation without effect, whose response is to be ignored.
   */
  public static KvPb.TxnRequest txn(TxnRequest request, boolean isSerializable) {
    KvPb.TxnRequest.Builder txn = nested(request, isSerializable);
    if (!isSerializable && request.success().isEmpty() && request.failure().isEmpty()) {
      // A nested transaction costs etcd a log entry, but needs no permission.
      Op padding =
          request.compares().isEmpty()
              ? Op.nested(TxnRequest.when())
              : Op.range(
                  KeyRange.single(request.compares().getFirst().range().start()),
                  RangeOptions::countOnly);
      txn.addFailure(op(padding, false));
    }
    return txn.build();
  }

  private static KvPb.TxnRequest.Builder nested(TxnRequest request, boolean isSerializable) {
    KvPb.TxnRequest.Builder txn = KvPb.TxnRequest.newBuilder();
    request.compares().forEach(compare -> txn.addCompare(compare(compare)));
    request.success().forEach(op -> txn.addSuccess(op(op, isSerializable)));
    request.failure().forEach(op -> txn.addFailure(op(op, isSerializable)));
    return txn;
  }

  private static KvPb.RequestOp.Builder op(Op op, boolean isSerializable) {
    KvPb.RequestOp.Builder wrapper = KvPb.RequestOp.newBuilder();
    return switch (op) {
      case Op.Put put -> wrapper.setRequestPut(put(put));
      case Op.Range read -> wrapper.setRequestRange(range(read, isSerializable));
      case Op.Delete delete -> wrapper.setRequestDeleteRange(delete(delete));
      case Op.Nested(var request) -> wrapper.setRequestTxn(nested(request, isSerializable));
    };
  }

  private static KvPb.Compare.Builder compare(Compare compare) {
    KvPb.Compare.Builder message =
        KvPb.Compare.newBuilder()
            .setKey(start(compare.range()))
            .setRangeEnd(end(compare.range()))
            .setResult(
                switch (compare.operator()) {
                  case EQUAL -> CompareResult.EQUAL;
                  case GREATER -> CompareResult.GREATER;
                  case LESS -> CompareResult.LESS;
                  case NOT_EQUAL -> CompareResult.NOT_EQUAL;
                });
    return switch (compare) {
      case Compare.Guard _ -> throw new IllegalStateException("the guard was not resolved");
      case Compare.OfValue value ->
          message.setTarget(CompareTarget.VALUE).setValue(bytes(value.operand()));
      case Compare.OfNumber(_, var target, _, long operand) ->
          switch (target) {
            case VERSION -> message.setTarget(CompareTarget.VERSION).setVersion(operand);
            case CREATE_REVISION ->
                message.setTarget(CompareTarget.CREATE).setCreateRevision(operand);
            case MOD_REVISION -> message.setTarget(CompareTarget.MOD).setModRevision(operand);
            case LEASE -> message.setTarget(CompareTarget.LEASE).setLease(operand);
          };
    };
  }

  /** Creates the watch {@code id}, from revision {@code start} on. */
  public static WatchRequest watch(long id, KeyRange range, WatchOptions options, long start) {
    WatchCreateRequest.Builder create =
        WatchCreateRequest.newBuilder()
            .setWatchId(id)
            .setKey(start(range))
            .setRangeEnd(end(range))
            .setStartRevision(start)
            .setPrevKv(options.previous())
            .setFragment(true);
    if (!options.puts()) {
      create.addFilters(WatchCreateRequest.FilterType.NOPUT);
    }
    if (!options.deletes()) {
      create.addFilters(WatchCreateRequest.FilterType.NODELETE);
    }
    return WatchRequest.newBuilder().setCreateRequest(create).build();
  }

  public static WatchRequest cancelWatch(long id) {
    return WatchRequest.newBuilder()
        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
        .build();
  }

  public static WatchRequest progress() {
    return WatchRequest.newBuilder()
        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
        .build();
  }
}
