package io.replistore.api.coordination;

import io.replistore.api.error.ContendedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/**
 * A distributed counter that all members share. Its initial value is zero.
 *
 * <p>Reads and updates are linearizable. An update reads the counter and then writes it with a
 * compare-and-swap. On a conflict it retries after a random backoff of up to about 20 ms. So the
 * updates of one counter are serialized, and each takes a round trip through the cluster. To create
 * unique IDs, {@link Sequence} is faster.
 *
 * <p><b>Additions are combined.</b> The concurrent additions of one process share a write, so their
 * throughput grows with their number. Each caller gets the value after its own addition, with the
 * revision of the shared write. Prefer {@link #addAndGet} to {@link #updateAndGet}, which is not
 * combined.
 *
 * <p><b>At most once.</b> An update is never applied twice. If the response is lost, the call
 * searches the history of the key to find out whether its update was applied. It throws {@link
 * IndeterminateException} only if that fails too, because of another timeout, an interrupt, a
 * closed store or a compacted history, or because the key does not exist yet: the very first update
 * may still be in flight.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block for at most the store's request timeout for each
 * attempt. They throw {@link UnavailableException} if the store could not be reached and nothing
 * has changed, {@link StoreClosedException} if it is closed, {@link InvalidArgumentException} if
 * the key holds a value that is not a counter, and {@link NotPermittedException} if they would
 * write through a read-only view. The asynchronous methods complete their futures as described in
 * {@link io.replistore.api.AsyncStore}.
 *
 * <p><b>Keys.</b> {@code /coordination/counter/NAME/value} holds the number as text, followed by a
 * space and a unique ID of the last update. To start at a number other than zero, put it there as
 * text without an ID. Deleting the key resets the counter to zero.
 *
 * <pre>{@code
 * SharedCounter visits = store.coordination().counter("visits");
 * long now = visits.incrementAndGet().value();
 * }</pre>
 */
public interface SharedCounter {
  /** The current value. */
  CounterValue get();

  /**
   * Adds {@code delta}, which may be negative.
   *
   * @return the new value
   * @throws ArithmeticException if the result is outside of the range of {@code long}; nothing has
   *     changed
   * @throws ContendedException if every attempt conflicted; nothing has changed
   * @throws io.replistore.api.error.OverloadedException if 50,000 additions of this process wait
   *     for this counter; nothing has changed
   * @throws IndeterminateException if it is not known whether {@code delta} was added
   */
  CounterValue addAndGet(long delta);

  /** Adds one; see {@link #addAndGet}. */
  default CounterValue incrementAndGet() {
    return addAndGet(1);
  }

  /** Subtracts one; see {@link #addAndGet}. */
  default CounterValue decrementAndGet() {
    return addAndGet(-1);
  }

  /**
   * Sets the counter to the result of {@code update}, which is given the current value. The
   * function is called on the calling thread, once for each attempt, and its result should depend
   * on its argument only. If it throws, this call throws the same exception, and nothing has
   * changed. If it returns the current value, nothing is written.
   *
   * @return the new value
   * @throws ContendedException if every attempt conflicted; nothing has changed
   * @throws IndeterminateException if it is not known whether the counter was set
   */
  CounterValue updateAndGet(LongUnaryOperator update);

  /**
   * Sets the counter to {@code update} if its value is {@code expected}. It does not matter whether
   * it had other values in between.
   *
   * @throws ContendedException if other clients wrote the counter during every attempt, and its
   *     value was still {@code expected} afterwards; this call has changed nothing
   * @throws IndeterminateException if it is not known whether the counter was set
   */
  CounterSwap compareAndSet(long expected, long update);

  /**
   * Sets the counter to {@code update} if it was not changed since {@code expected} was read, not
   * even to the same value. Both the revision and the value must match, because combined additions
   * share a revision.
   *
   * @throws IndeterminateException if it is not known whether the counter was set
   */
  CounterSwap compareAndSet(CounterValue expected, long update);

  /** Like {@link #get}, without blocking. */
  CompletableFuture<CounterValue> getAsync();

  /**
   * Like {@link #addAndGet}, without blocking. Cancelling the future does not withdraw the
   * addition.
   */
  CompletableFuture<CounterValue> addAndGetAsync(long delta);

  /** Adds one; see {@link #addAndGetAsync}. */
  default CompletableFuture<CounterValue> incrementAndGetAsync() {
    return addAndGetAsync(1);
  }

  /** Subtracts one; see {@link #addAndGetAsync}. */
  default CompletableFuture<CounterValue> decrementAndGetAsync() {
    return addAndGetAsync(-1);
  }

  /** Like {@link #compareAndSet(long, long)}, without blocking. */
  CompletableFuture<CounterSwap> compareAndSetAsync(long expected, long update);

  /** Like {@link #compareAndSet(CounterValue, long)}, without blocking. */
  CompletableFuture<CounterSwap> compareAndSetAsync(CounterValue expected, long update);
}
