package io.replistore.api.stm;

/**
 * A transaction function. It may run several times, so it should have no side effects other than
 * reading and writing through its context. It should also be fast: the longer it runs, the more
 * likely a conflict and a retry become. If it throws, the transaction is aborted.
 *
 * @param <T> the type of its result
 * @param <X> the checked exception that it may throw
 */
@FunctionalInterface
public interface StmFunction<T, X extends Exception> {
  /** Runs one attempt, on the calling thread. */
  T apply(StmContext tx) throws X;
}
