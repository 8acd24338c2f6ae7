package io.replistore.raft.internal.common.wire;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes operations and transactions. Options that have no meaning in the log, which are timeouts
 * and the consistency of reads, are left out, and have their default values after decoding.
 */
final class OpCodec {
  /** How deep transactions can be nested. This limits the recursion. */
  static final int DEPTH_MAX = 256;

  private static final int PUT = 1;
  private static final int RANGE = 2;
  private static final int DELETE = 3;
  private static final int NESTED = 4;

  private static final int COMPARE_NUMBER = 1;
  private static final int COMPARE_VALUE = 2;

  private static final EnumCode<PutOptions.LeaseMode> LEASE_MODE =
      new EnumCode<>(
          "lease mode",
          List.of(
              PutOptions.LeaseMode.DETACH,
              PutOptions.LeaseMode.ATTACH,
              PutOptions.LeaseMode.KEEP,
              PutOptions.LeaseMode.TTL));
  private static final EnumCode<Sort.Target> SORT_TARGET =
      new EnumCode<>(
          "sort target",
          List.of(
              Sort.Target.KEY,
              Sort.Target.VERSION,
              Sort.Target.CREATE_REVISION,
              Sort.Target.MOD_REVISION,
              Sort.Target.VALUE));
  private static final EnumCode<RangeOptions.Projection> PROJECTION =
      new EnumCode<>(
          "projection",
          List.of(
              RangeOptions.Projection.FULL,
              RangeOptions.Projection.KEYS_ONLY,
              RangeOptions.Projection.COUNT_ONLY));
  private static final EnumCode<Compare.Target> COMPARE_TARGET =
      new EnumCode<>(
          "compare target",
          List.of(
              Compare.Target.VERSION,
              Compare.Target.CREATE_REVISION,
              Compare.Target.MOD_REVISION,
              Compare.Target.LEASE));
  private static final EnumCode<Compare.Operator> OPERATOR =
      new EnumCode<>(
          "compare operator",
          List.of(
              Compare.Operator.EQUAL,
              Compare.Operator.GREATER,
              Compare.Operator.LESS,
              Compare.Operator.NOT_EQUAL));

  private OpCodec() {}

  static void writePut(HessianWriter out, Op.Put put) {
    PutOptions options = put.options();
    out.putBytes(put.key()).putNullableBytes(put.value());
    LEASE_MODE.write(out, options.leaseMode());
    out.putLong(options.lease().value());
    out.putBoolean(options.previous());
    options.ttl().ifPresent(ttl -> out.putLong(ttl.toMillis()));
  }

  static Op.Put readPut(HessianReader in) {
    Bytes key = in.takeBytes("put key");
    @Nullable Bytes value = in.takeNullableBytes("put value");
    PutOptions.LeaseMode mode = LEASE_MODE.read(in);
    LeaseId lease = LeaseId.of(in.takeLong("put lease"));
    boolean previous = in.takeBoolean("put previous");
    Optional<Duration> ttl =
        mode == PutOptions.LeaseMode.TTL
            ? Optional.of(Duration.ofMillis(in.takeLong("put TTL")))
            : Optional.empty();
    if (key.isEmpty()
        || lease.isNone() == (mode == PutOptions.LeaseMode.ATTACH)
        || ttl.filter(given -> given.toMillis() <= 0).isPresent()) {
      throw HessianReader.malformed("put");
    }
    return new Op.Put(key, value, new PutOptions(mode, lease, previous, Optional.empty(), ttl));
  }

  static void writeDelete(HessianWriter out, Op.Delete delete) {
    writeRange(out, delete.range());
    out.putBoolean(delete.options().previous());
  }

  static Op.Delete readDelete(HessianReader in) {
    KeyRange range = readRange(in);
    return new Op.Delete(
        range, new DeleteOptions(in.takeBoolean("delete previous"), Optional.empty()));
  }

  static void writeTxn(HessianWriter out, TxnRequest request) {
    writeTxn(out, request, 1);
  }

  static TxnRequest readTxn(HessianReader in) {
    return readTxn(in, 1);
  }

  private static void writeTxn(HessianWriter out, TxnRequest request, int depth) {
    if (depth > DEPTH_MAX) {
      throw new LimitExceededException("transaction depth", depth, DEPTH_MAX);
    }
    out.putAll(request.compares(), compare -> writeCompare(out, compare));
    out.putAll(request.success(), op -> writeOp(out, op, depth));
    out.putAll(request.failure(), op -> writeOp(out, op, depth));
  }

  private static TxnRequest readTxn(HessianReader in, int depth) {
    if (depth > DEPTH_MAX) {
      throw HessianReader.malformed("transaction depth");
    }
    List<Compare> compares = in.takeList("compares", () -> readCompare(in));
    return new TxnRequest(compares, readOps(in, depth), readOps(in, depth));
  }

  private static List<Op> readOps(HessianReader in, int depth) {
    return in.takeList("operations", () -> readOp(in, depth));
  }

  private static void writeOp(HessianWriter out, Op op, int depth) {
    switch (op) {
      case Op.Put put -> writePut(out.putInt(PUT), put);
      case Op.Range range -> writeRangeOp(out.putInt(RANGE), range);
      case Op.Delete delete -> writeDelete(out.putInt(DELETE), delete);
      case Op.Nested nested -> writeTxn(out.putInt(NESTED), nested.request(), depth + 1);
    }
  }

  private static Op readOp(HessianReader in, int depth) {
    return switch (in.takeInt("operation")) {
      case PUT -> readPut(in);
      case RANGE -> readRangeOp(in);
      case DELETE -> readDelete(in);
      case NESTED -> new Op.Nested(readTxn(in, depth + 1));
      default -> throw HessianReader.malformed("operation");
    };
  }

  private static void writeRangeOp(HessianWriter out, Op.Range op) {
    RangeOptions options = op.options();
    RevisionFilter filter = options.filter();
    writeRange(out, op.range());
    writeRevision(out, options.read().atRevision());
    SORT_TARGET.write(out, options.sort().target());
    out.putBoolean(options.sort().descending());
    out.putLong(options.limit());
    writeRevision(out, filter.minMod());
    writeRevision(out, filter.maxMod());
    writeRevision(out, filter.minCreate());
    writeRevision(out, filter.maxCreate());
    PROJECTION.write(out, options.projection());
  }

  private static Op.Range readRangeOp(HessianReader in) {
    KeyRange range = readRange(in);
    Optional<Revision> at = readRevision(in);
    Sort sort = new Sort(SORT_TARGET.read(in), in.takeBoolean("sort order"));
    long limit = in.takeLong("limit");
    RevisionFilter filter =
        new RevisionFilter(readRevision(in), readRevision(in), readRevision(in), readRevision(in));
    RangeOptions.Projection projection = PROJECTION.read(in);
    if (limit < 1) {
      throw HessianReader.malformed("limit");
    }
    GetOptions read = at.map(GetOptions.DEFAULT::atRevision).orElse(GetOptions.DEFAULT);
    return new Op.Range(range, new RangeOptions(read, sort, limit, filter, projection));
  }

  static void writeCondition(HessianWriter out, WriteCondition condition) {
    out.putAll(condition.compares(), compare -> writeCompare(out, compare));
    out.putAll(condition.leases(), lease -> out.putLong(lease.value()));
    out.putAll(condition.excluded(), range -> writeRange(out, range));
  }

  static WriteCondition readCondition(HessianReader in) {
    return new WriteCondition(
        in.takeList("compares", () -> readCompare(in)),
        in.takeList("leases", () -> LeaseId.of(in.takeLong("lease"))),
        in.takeList("ranges", () -> readRange(in)));
  }

  private static void writeCompare(HessianWriter out, Compare compare) {
    switch (compare) {
      case Compare.OfNumber number -> {
        writeRange(out.putInt(COMPARE_NUMBER), number.range());
        COMPARE_TARGET.write(out, number.target());
        OPERATOR.write(out, number.operator());
        out.putLong(number.operand());
      }
      case Compare.Guard _ -> throw new IllegalStateException("the guard was not resolved");
      case Compare.OfValue value -> {
        writeRange(out.putInt(COMPARE_VALUE), value.range());
        OPERATOR.write(out, value.operator());
        out.putBytes(value.operand());
      }
    }
  }

  private static Compare readCompare(HessianReader in) {
    int kind = in.takeInt("compare");
    KeyRange range = readRange(in);
    return switch (kind) {
      case COMPARE_NUMBER ->
          new Compare.OfNumber(
              range, COMPARE_TARGET.read(in), OPERATOR.read(in), in.takeLong("compare operand"));
      case COMPARE_VALUE ->
          new Compare.OfValue(range, OPERATOR.read(in), in.takeBytes("compare operand"));
      default -> throw HessianReader.malformed("compare");
    };
  }

  static void writeRange(HessianWriter out, KeyRange range) {
    out.putBytes(range.start()).putNullableBytes(range.endExclusive());
  }

  static KeyRange readRange(HessianReader in) {
    Bytes start = in.takeBytes("range start");
    @Nullable Bytes end = in.takeNullableBytes("range end");
    if (end != null && start.equals(end)) {
      if (start.equals(KeyRange.none().start())) {
        return KeyRange.none();
      }
      throw HessianReader.malformed("range");
    }
    try {
      return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
    } catch (StoreException e) {
      throw HessianReader.malformed("range", e);
    }
  }

  private static void writeRevision(HessianWriter out, Optional<Revision> revision) {
    out.putLong(revision.map(Revision::value).orElse(-1L));
  }

  private static Optional<Revision> readRevision(HessianReader in) {
    long value = in.takeLong("revision");
    if (value < -1) {
      throw HessianReader.malformed("revision");
    }
    return value == -1 ? Optional.empty() : Optional.of(Revision.of(value));
  }
}
