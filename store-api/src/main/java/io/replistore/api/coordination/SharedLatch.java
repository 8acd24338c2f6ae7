package io.replistore.api.coordination;

import io.replistore.api.error.ContendedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * A distributed countdown latch: callers wait until {@link #countDown} has been called a given
 * number of times. The count is set once, goes down to zero and stays there. A latch cannot be
 * reset; use a new name instead.
 *
 * <p>Each call of {@link #countDown} counts once. If the response is lost, the call searches the
 * history of the key to find out whether it was counted. If a process dies before it has counted
 * down, the latch stays closed, so choose a suitable timeout for {@link #await}.
 *
 * <p><b>Threads.</b> Thread-safe. Calls except {@link #await} block for at most the store's request
 * timeout for each attempt. All calls throw {@link UnavailableException} if the store could not be
 * reached and nothing has changed, {@link StoreClosedException} if it is closed, and {@link
 * InvalidArgumentException} if the key holds a value that is not a count. {@link #trySetCount} and
 * {@link #countDown} throw {@link NotPermittedException} on a read-only view.
 *
 * <p><b>Keys.</b> {@code /coordination/latch/NAME/value}. The key has no lease, and stays until it
 * is deleted explicitly.
 *
 * <pre>{@code
 * SharedLatch loaded = store.coordination().latch("loaded");
 * loaded.trySetCount(3);
 * loaded.countDown(); // on each of three members
 * boolean all = loaded.await(Duration.ofSeconds(30));
 * }</pre>
 */
public interface SharedLatch {
  /**
   * Sets the count if it was not set before.
   *
   * @param count at least 1
   * @return false if the count was already set, even if it is zero by now
   * @throws InvalidArgumentException if {@code count} is not positive
   * @throws IndeterminateException if it is not known whether the count was set
   */
  boolean trySetCount(long count);

  /**
   * Subtracts one from the count, unless it is zero.
   *
   * @return the new count
   * @throws KeyNotFoundException if the count was not set
   * @throws ContendedException if other clients changed the count during every attempt; this call
   *     has changed nothing
   * @throws IndeterminateException if it is not known whether this call was counted
   */
  long countDown();

  /** The count; empty if it was not set. */
  OptionalLong count();

  /**
   * Waits until the count is zero. If it was not set yet, this waits for that too. A leader is
   * needed to start waiting and to return false after the timeout, but not in between. If there is
   * no leader by then, or the thread is interrupted, this throws {@link UnavailableException}; the
   * interrupt flag stays set.
   *
   * @return false if the count did not become zero within {@code timeout}
   * @throws InvalidDurationException if {@code timeout} is negative; zero tries once, and there is
   *     no upper limit
   */
  boolean await(Duration timeout);
}
