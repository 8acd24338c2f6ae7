package io.replistore.core.internal.frontend;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.value.RangeSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The keys that the operations of a list could put, and the ranges that they could delete, for
 * every possible result of the conditions in nested transactions.
 *
 * <p>No two operations of one list may put the same key, and none may put a key that another
 * deletes, in either order and at any depth: then no key changes twice in one revision. The two
 * branches of a transaction exclude each other, so they may touch the same keys.
 *
 * <p>When two footprints are combined, the smaller is merged into the larger, so a key is copied
 * only a few times however deeply it is nested.
 */
final class TxnFootprint {
  private final NavigableSet<Bytes> puts = new TreeSet<>();
  private final RangeSet deletes = new RangeSet();

  /** How much was added. */
  private int size;

  private TxnFootprint() {}

  /**
   * Checks both branches at every depth.
   *
   * @throws DuplicateKeyException if a key could change twice
   */
  static void check(TxnRequest request) {
    of(request.success());
    of(request.failure());
  }

  private static TxnFootprint of(List<Op> ops) {
    TxnFootprint all = new TxnFootprint();
    for (Op op : ops) {
      switch (op) {
        case Op.Put put -> all.put(put.key());
        case Op.Delete delete -> all.delete(delete.range());
        case Op.Nested(var request) ->
            all = all.and(of(request.success()).or(of(request.failure())));
        case Op.Range _ -> {}
      }
    }
    return all;
  }

  private void put(Bytes key) {
    if (deletes.contains(key) || !puts.add(key)) {
      throw new DuplicateKeyException(key);
    }
    size++;
  }

  private void delete(KeyRange range) {
    if (!range.isEmpty()) {
      checkNoPut(range);
      deletes.add(range);
      size++;
    }
  }

  private void checkNoPut(KeyRange range) {
    Bytes next = puts.ceiling(range.start());
    if (next != null && range.contains(next)) {
      throw new DuplicateKeyException(next);
    }
  }

  /** The footprint of running both, which must not conflict. */
  private TxnFootprint and(TxnFootprint other) {
    if (size < other.size) {
      return other.and(this);
    }
    for (Bytes key : other.puts) {
      if (deletes.contains(key) || puts.contains(key)) {
        throw new DuplicateKeyException(key);
      }
    }
    other.deletes.toList().forEach(this::checkNoPut);
    return or(other);
  }

  /** The footprint of running either one. */
  private TxnFootprint or(TxnFootprint other) {
    if (size < other.size) {
      return other.or(this);
    }
    puts.addAll(other.puts);
    other.deletes.toList().forEach(deletes::add);
    size += other.size;
    return this;
  }
}
