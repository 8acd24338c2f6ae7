package io.replistore.api.stm;

import io.replistore.api.error.ConflictException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.function.UnaryOperator;

/**
 * Software transactional memory: runs a function that reads and writes keys as if no other client
 * wrote to the store at the same time. The writes are buffered, and take effect in one revision
 * when the function has returned. If another client has modified a key that the function has read,
 * nothing is written, and the function is retried on the new data. The semantics are those of
 * etcd's {@code concurrency.NewSTM}.
 *
 * <p><b>Side effects.</b> Effects outside the store cannot be rolled back. The function may run
 * several times, so it should only read and write through its {@link StmContext}.
 *
 * <p><b>Retries.</b> Between attempts the calling thread backs off for a random time, whose upper
 * bound doubles with each attempt, from 1 ms to 128 ms. This is real time, even in a store with a
 * manual clock. After the last attempt the call throws {@link ConflictException}.
 *
 * <p><b>Errors.</b> If the function throws, the call throws the same exception, and nothing has
 * been written. The commit can throw the exceptions of {@link io.replistore.api.kv.Txn#commit}.
 * Among them are {@link IndeterminateException} if it is not known whether the writes took effect
 * (the function is then not retried); {@link UnavailableException} if they definitely did not, or
 * if the thread was interrupted between attempts; {@link NotPermittedException} if the function
 * writes to a {@code readOnly()} store; and {@link StoreClosedException}.
 *
 * <p>Thread-safe. At either serializable level, a read-only function without a guard needs no
 * commit and runs only once, regardless of concurrent writes.
 *
 * <pre>{@code
 * Stm stm = store.coordination().stm();
 * StmCommit done = stm.run(tx -> {
 *   long from = Long.parseLong(tx.get("/accounts/a").orElse("0"));
 *   long to = Long.parseLong(tx.get("/accounts/b").orElse("0"));
 *   tx.put("/accounts/a", Long.toString(from - 10));
 *   tx.put("/accounts/b", Long.toString(to + 10));
 * });
 * }</pre>
 */
public interface Stm {
  /** Runs an action with the default options; see {@link #call(UnaryOperator, StmFunction)}. */
  default <X extends Exception> StmCommit run(StmAction<X> action) throws X {
    return run(o -> o, action);
  }

  /** Runs an action; see {@link #call(UnaryOperator, StmFunction)}. */
  default <X extends Exception> StmCommit run(
      UnaryOperator<StmOptions> options, StmAction<X> action) throws X {
    StmFunction<Boolean, X> function =
        tx -> {
          action.run(tx);
          return Boolean.TRUE;
        };
    return call(options, function).commit();
  }

  /** Runs a function with the default options; see {@link #call(UnaryOperator, StmFunction)}. */
  default <T, X extends Exception> StmResult<T> call(StmFunction<T, X> function) throws X {
    return call(o -> o, function);
  }

  /**
   * Runs {@code function} until its writes take effect, and returns the result of that last run.
   *
   * @throws X if the function throws it; nothing has been written then
   * @throws ConflictException if other clients changed the keys during every attempt; nothing has
   *     been written
   * @throws GuardFailedException if a {@linkplain StmContext#when guard} does not hold; nothing has
   *     been written
   */
  <T, X extends Exception> StmResult<T> call(
      UnaryOperator<StmOptions> options, StmFunction<T, X> function) throws X;
}
