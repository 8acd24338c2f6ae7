package io.replistore.api.coordination;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;

/**
 * Blocks callers until it is released, and then lets all of them continue. The barrier is held as
 * long as its key exists, even if the process that holds it has died. Any member may release it.
 *
 * <p><b>Threads.</b> Thread-safe. Calls except {@link #await} block for one request, at most for
 * the store's request timeout. All calls throw {@link UnavailableException} if the store could not
 * be reached and nothing has changed, and {@link StoreClosedException} if it is closed. {@link
 * #hold} and {@link #release} throw {@link NotPermittedException} on a read-only view.
 *
 * <p>The semantics are those of etcd's barrier recipe.
 *
 * <p><b>Keys.</b> {@code /coordination/barrier/NAME/held}, without a lease.
 *
 * <pre>{@code
 * SharedBarrier migration = store.coordination().barrier("migration");
 * migration.hold();
 * migration.await(Duration.ofMinutes(1)); // on other members
 * migration.release();
 * }</pre>
 */
public interface SharedBarrier {
  /**
   * Holds the barrier, so that callers of {@link #await} wait.
   *
   * @return false if the barrier was already held
   * @throws IndeterminateException if it is not known whether the barrier is held now
   */
  boolean hold();

  /**
   * Releases the barrier, so that all waiting callers continue. It does not matter who holds it.
   *
   * @return false if the barrier was not held
   * @throws IndeterminateException if it is not known whether the barrier was released. A retry is
   *     safe, unless another caller has held the barrier again in the meantime
   */
  boolean release();

  /** Whether the barrier is held, from a linearizable read. */
  boolean isHeld();

  /**
   * Waits until the barrier is released; returns immediately if it is not held. The call returns
   * after a release even if the barrier is held again immediately. A leader is needed to start
   * waiting and to return false after the timeout, but not in between. If there is no leader by
   * then, or the thread is interrupted, this throws {@link UnavailableException}; the interrupt
   * flag stays set.
   *
   * @return false if the barrier was not released within {@code timeout}
   * @throws InvalidDurationException if {@code timeout} is negative; zero tries once, and there is
   *     no upper limit
   */
  boolean await(Duration timeout);
}
