package io.replistore.api.stm;

/**
 * A transaction function without a result. The contract of {@link StmFunction} applies.
 *
 * @param <X> the checked exception that it may throw
 */
@FunctionalInterface
public interface StmAction<X extends Exception> {
  /** Runs one attempt, on the calling thread. */
  void run(StmContext tx) throws X;
}
