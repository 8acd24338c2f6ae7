package io.replistore.api.kv;

import io.replistore.api.error.CompactedException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.UnavailableException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Collects the conditions and operations of a transaction, and commits it. {@link #when}, {@link
 * #then} and {@link #orElse} append to what was given before, and return this object. A commit does
 * not modify the object, so a second commit executes the same transaction again. Not thread-safe;
 * {@link TxnRequest} is the immutable alternative.
 *
 * <pre>{@code
 * TxnResult done = store.txn()
 *     .when(Compare.notExists("/lock/x"))
 *     .then(Op.put("/lock/x", "me"))
 *     .orElse(Op.get("/lock/x"))
 *     .commit();
 * }</pre>
 */
public interface Txn {
  /** Adds conditions. The transaction takes its success branch only if all conditions hold. */
  Txn when(Compare... compares);

  /** Works like {@link #when(Compare...)}, for a list. */
  default Txn when(List<? extends Compare> compares) {
    return when(compares.toArray(Compare[]::new));
  }

  /** Adds operations to the success branch, which is executed if all conditions hold. */
  Txn then(Op... ops);

  /** Works like {@link #then(Op...)}, for a list. */
  default Txn then(List<? extends Op> ops) {
    return then(ops.toArray(Op[]::new));
  }

  /** Adds operations to the failure branch, which is executed if any condition does not hold. */
  Txn orElse(Op... ops);

  /** Works like {@link #orElse(Op...)}, for a list. */
  default Txn orElse(List<? extends Op> ops) {
    return orElse(ops.toArray(Op[]::new));
  }

  /** Commits with the default options; see {@link #commit(UnaryOperator)}. */
  default TxnResult commit() {
    return commit(o -> o);
  }

  /**
   * Executes one branch of the transaction atomically: completely and in one revision, or not at
   * all. Blocks until the outcome is known, at most for the timeout. A transaction that is
   * read-only in both branches is not written to the log.
   *
   * <p>All conditions are evaluated on the state before the transaction, including those of nested
   * transactions. The operations are validated against that state too, for example whether their
   * leases exist. Each operation then sees the changes of the operations before it.
   *
   * @throws DuplicateKeyException if a branch could put a key twice, or put and delete it
   * @throws LimitExceededException if there are too many operations, or a key, a value or the whole
   *     request is too long
   * @throws LeaseNotFoundException if a put in the branch that is taken has a lease that does not
   *     exist
   * @throws KeyNotFoundException if a put in the branch that is taken keeps the value or the lease
   *     of a key that did not exist before the transaction
   * @throws CompactedException if a read in the branch that is taken has a revision below the
   *     compact revision
   * @throws FutureRevisionException if a read in the branch that is taken has a revision above the
   *     current one
   * @throws ResponseTooLargeException if the response, together with the values that puts keep, is
   *     larger than {@link io.replistore.api.StoreLimits#responseBytesMax()}
   * @throws NoSpaceException if the store is full, and either branch has a put
   * @throws UnavailableException if the transaction was definitely not executed
   * @throws IndeterminateException if it is not known whether the transaction was executed
   */
  TxnResult commit(UnaryOperator<TxnOptions> options);
}
