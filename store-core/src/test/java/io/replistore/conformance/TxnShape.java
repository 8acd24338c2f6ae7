package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Properties of a transaction that do not depend on the store's state. */
public final class TxnShape {
  private TxnShape() {}

  /**
   * The length of the longest of the three lists, plus the cost of the most expensive nested
   * transaction.
   */
  static int cost(TxnRequest request) {
    int own =
        Math.max(
            request.compares().size(),
            Math.max(request.success().size(), request.failure().size()));
    int nested =
        Stream.concat(request.success().stream(), request.failure().stream())
            .mapToInt(op -> op instanceof Op.Nested inner ? cost(inner.request()) : 0)
            .max()
            .orElse(0);
    return own + nested;
  }

  /** The keys that one branch could put twice, or put and delete. */
  public static Set<Bytes> keysChangedTwice(TxnRequest request) {
    Set<Bytes> conflicts = new TreeSet<>();
    changes(request.success(), conflicts);
    changes(request.failure(), conflicts);
    return conflicts;
  }

  /** Collects what a list of operations could write. No two operations may write the same key. */
  private static Changes changes(List<Op> ops, Set<Bytes> conflicts) {
    Changes all = new Changes(new TreeSet<>(), new ArrayList<>());
    for (Op op : ops) {
      Changes one = changes(op, conflicts);
      one.puts().stream().filter(all::touches).forEach(conflicts::add);
      all.puts().stream().filter(one::deletes).forEach(conflicts::add);
      all.addAll(one);
    }
    return all;
  }

  private static Changes changes(Op op, Set<Bytes> conflicts) {
    if (op instanceof Op.Put put) {
      return new Changes(Set.of(put.key()), List.of());
    } else if (op instanceof Op.Delete delete) {
      return new Changes(Set.of(), List.of(delete.range()));
    } else if (op instanceof Op.Nested nested) {
      // Only one of the two branches will be taken, so they may touch the same keys.
      Changes either = changes(nested.request().success(), conflicts);
      either.addAll(changes(nested.request().failure(), conflicts));
      return either;
    }
    return new Changes(Set.of(), List.of());
  }

  private record Changes(Set<Bytes> puts, List<KeyRange> deleted) {
    boolean deletes(Bytes key) {
      return deleted.stream().anyMatch(range -> range.contains(key));
    }

    boolean touches(Bytes key) {
      return puts.contains(key) || deletes(key);
    }

    void addAll(Changes other) {
      puts.addAll(other.puts);
      deleted.addAll(other.deleted);
    }
  }
}
