package io.replistore.core.internal.frontend;

import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import java.util.List;

/** Finds what the reads of a transaction require, in both branches and at any depth. */
public final class TxnReads {
  private TxnReads() {}

  /**
   * The highest {@code notOlderThan}; zero if no read has one. Both branches count, because the
   * compares that select the branch see the same state as the reads.
   */
  public static Revision notOlderThan(TxnRequest request) {
    return Revision.of(highest(request));
  }

  private static long highest(TxnRequest request) {
    return Math.max(highest(request.success()), highest(request.failure()));
  }

  private static long highest(List<Op> ops) {
    long highest = 0;
    for (Op op : ops) {
      long required =
          switch (op) {
            case Op.Range read ->
                read.options().read().notOlderThan().orElse(Revision.ZERO).value();
            case Op.Nested nested -> highest(nested.request());
            case Op.Put _, Op.Delete _ -> 0;
          };
      highest = Math.max(highest, required);
    }
    return highest;
  }
}
