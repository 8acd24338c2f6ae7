package io.replistore.core.internal.store.apply;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.core.internal.common.value.RangeSet;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Measures the memory that a transaction needs for its response before the first change: the
 * entries that the transaction reads or deletes and must return, and the values that its puts keep.
 * Every member measures, even a member that builds no response.
 *
 * <p>When the transaction reads its own writes, a put counts in place of the stored entry, even if
 * a filter or limit would exclude the put. A deleted key does not count and does not use up the
 * limit, since a larger entry may follow the deleted key. The sum is therefore never too small.
 */
final class ResponseSizer {
  private final MvccWriter writer;
  private final ResponseSize meter;
  private final FormerRules former;

  /** The lengths of the values put so far. */
  private final TreeMap<Bytes, Integer> puts = new TreeMap<>();

  private final RangeSet deleted = new RangeSet();

  private ResponseSizer(MvccWriter writer, long bytesMax, FormerRules former) {
    this.former = former;
    this.writer = writer;
    this.meter = new ResponseSize(bytesMax);
  }

  /**
   * Checks that the response to {@code ops}, given in execution order, is at most {@code bytesMax}.
   *
   * @throws io.replistore.api.error.ResponseTooLargeException if the response is larger
   */
  static void check(MvccWriter writer, List<Op> ops, long bytesMax, FormerRules former) {
    if (isAtMostOneEntry(ops)) {
      // Always allowed, and the common case: a few compares, a few puts, perhaps a get.
      return;
    }
    ResponseSizer sizer = new ResponseSizer(writer, bytesMax, former);
    ops.forEach(sizer::add);
  }

  private static boolean isAtMostOneEntry(List<Op> ops) {
    boolean one = false;
    for (Op op : ops) {
      if (isReturned(op)) {
        if (one || !isSingle(op)) {
          return false;
        }
        one = true;
      }
    }
    return true;
  }

  /** Whether the response to {@code op} may contain an entry, or the operation reads a value. */
  private static boolean isReturned(Op op) {
    return switch (op) {
      case Op.Put put -> put.options().previous() || put.value() == null;
      case Op.Delete delete -> delete.options().previous();
      case Op.Range range -> range.options().projection() != Projection.COUNT_ONLY;
      case Op.Nested _ -> false;
    };
  }

  private static boolean isSingle(Op op) {
    return switch (op) {
      case Op.Put _ -> true;
      case Op.Delete delete -> delete.range().isSingle();
      case Op.Range range -> range.range().isSingle();
      case Op.Nested _ -> false;
    };
  }

  private void add(Op op) {
    switch (op) {
      case Op.Put put -> addPut(put);
      case Op.Delete delete -> {
        if (isReturned(op)) {
          meter.addRange(writer, delete.range(), RangeOptions.DEFAULT, this::isUnchanged);
        }
        if (!delete.range().isEmpty()) {
          deleted.add(delete.range());
        }
      }
      case Op.Range range when isReturned(op) -> addRead(range);
      case Op.Range _, Op.Nested _ -> {}
    }
  }

  private void addRead(Op.Range range) {
    RangeOptions options = former.sizedAs(range);
    if (options.read().atRevision().isPresent()) {
      meter.addRange(writer, range.range(), options, key -> true);
    } else {
      meter.addRange(writer, range.range(), options, this::isUnchanged);
      addPutsIn(range.range());
    }
  }

  private boolean isUnchanged(Bytes key) {
    return !puts.containsKey(key) && !deleted.contains(key);
  }

  private void addPut(Op.Put put) {
    Bytes value = put.value();
    IndexEntry previous = isReturned(put) ? writer.latest(put.key()) : null;
    if (previous != null) {
      meter.add(put.key().length(), previous.valueLength());
    }
    puts.put(
        put.key(), value != null ? value.length() : previous == null ? 0 : previous.valueLength());
  }

  private void addPutsIn(KeyRange range) {
    if (range.isEmpty()) {
      return;
    }
    @Nullable Bytes end = range.endExclusive();
    (end == null ? puts.tailMap(range.start(), true) : puts.subMap(range.start(), true, end, false))
        .forEach((key, valueLength) -> meter.add(key.length(), valueLength));
  }
}
