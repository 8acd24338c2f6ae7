package io.replistore.api.kv;

import java.util.List;

/**
 * An immutable transaction: if all conditions hold, the success branch is executed, otherwise the
 * failure branch. The operations of a branch are executed in order and in one revision.
 *
 * <pre>{@code
 * Op inner = Op.nested(TxnRequest.when(Compare.notExists("b")).then(Op.put("b", "1")));
 * }</pre>
 *
 * <p>{@link #then} and {@link #orElse} return a new request with the operations of a branch
 * replaced. (The methods of {@link Txn} with the same names append operations instead.)
 *
 * @param compares the conditions; if there are none, the success branch is taken
 * @param success the operations to execute if all conditions hold
 * @param failure the operations to execute if any condition does not hold
 */
public record TxnRequest(List<Compare> compares, List<Op> success, List<Op> failure) {
  /** Stores unmodifiable copies of the lists. */
  public TxnRequest {
    compares = List.copyOf(compares);
    success = List.copyOf(success);
    failure = List.copyOf(failure);
  }

  /** Creates a transaction with these conditions and no operations. */
  public static TxnRequest when(Compare... compares) {
    return new TxnRequest(List.of(compares), List.of(), List.of());
  }

  /** Works like {@link #when(Compare...)}, for a list. */
  public static TxnRequest when(List<? extends Compare> compares) {
    return new TxnRequest(List.copyOf(compares), List.of(), List.of());
  }

  /**
   * Returns whether the transaction is read-only: neither branch contains a put or a delete, not
   * even in a nested transaction. Such a transaction is served without being written to the log.
   */
  public boolean onlyReads() {
    return onlyRead(success) && onlyRead(failure);
  }

  private static boolean onlyRead(List<Op> ops) {
    return ops.stream()
        .allMatch(op ->
            switch (op) {
              case Op.Range _ -> true;
              case Op.Nested nested -> nested.request().onlyReads();
              case Op.Put _, Op.Delete _ -> false;
            });
  }

  /** Returns a copy with {@code ops} as the success branch. */
  public TxnRequest then(Op... ops) {
    return new TxnRequest(compares, List.of(ops), failure);
  }

  /** Works like {@link #then(Op...)}, for a list. */
  public TxnRequest then(List<? extends Op> ops) {
    return new TxnRequest(compares, List.copyOf(ops), failure);
  }

  /** Returns a copy with {@code ops} as the failure branch. */
  public TxnRequest orElse(Op... ops) {
    return new TxnRequest(compares, success, List.of(ops));
  }

  /** Works like {@link #orElse(Op...)}, for a list. */
  public TxnRequest orElse(List<? extends Op> ops) {
    return new TxnRequest(compares, success, List.copyOf(ops));
  }
}
