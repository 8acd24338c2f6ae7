package io.replistore.api.kv;

import io.replistore.api.Header;
import java.util.List;

/**
 * The result of a transaction.
 *
 * @param header the response header, whose revision is that of the transaction, or the current one
 *     if it changed nothing. The header of an operation, including a nested transaction, has the
 *     revision of the store right after that operation
 * @param succeeded whether all conditions held, so that the success branch was taken
 * @param results the result of each operation of the branch that was taken, in their order
 */
public record TxnResult(Header header, boolean succeeded, List<OpResult> results)
    implements OpResult {
  /** Stores an unmodifiable copy of {@code results}. */
  public TxnResult {
    results = List.copyOf(results);
  }

  /**
   * Returns the result of the read at {@code index} in the branch that was taken, counted from
   * zero. Check {@link #succeeded()} first; the message of either exception names that branch.
   *
   * @throws IndexOutOfBoundsException if the branch has no such operation
   * @throws ClassCastException if that operation is not a read
   */
  public RangeResult range(int index) {
    if (index < 0 || index >= results.size()) {
      // The list throws this subclass for most sizes, so applications may catch either type.
      throw new ArrayIndexOutOfBoundsException("no result at index " + index + ": " + branch());
    }
    OpResult result = results.get(index);
    if (result instanceof RangeResult range) {
      return range;
    }
    throw new ClassCastException(
        "the result at index "
            + index
            + " is a "
            + result.getClass().getSimpleName()
            + ", not a RangeResult: "
            + branch());
  }

  private String branch() {
    return (succeeded ? "the \"then\"" : "the \"orElse\"")
        + " branch ran, and has "
        + results.size()
        + (results.size() == 1 ? " result" : " results")
        + "; check succeeded() first";
  }
}
