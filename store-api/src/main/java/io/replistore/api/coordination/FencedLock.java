package io.replistore.api.coordination;

import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A distributed lock for all members and threads that use the store. At each revision of the store
 * it has at most one holder. See {@link Fenced} for its guarantees and their limits.
 *
 * <p><b>Fair.</b> The lock is granted in FIFO order. {@link #tryLock} acquires it only if it has no
 * holder and no waiters. All waiters of a process share one watcher on the queue, and a release
 * wakes only the next waiter. A waiter leaves the queue when its session ends, its timeout expires,
 * or its thread is interrupted.
 *
 * <p><b>Not reentrant.</b> The lock belongs to a {@link HeldLock}, not to a thread. So another
 * thread can release it, and a thread that holds the lock and requests it again blocks until the
 * timeout. Per-thread hold counts would be useless for virtual threads and callbacks.
 *
 * <p><b>Keys.</b> {@code /coordination/lock/NAME/LEASE-NUMBER}, with the member's name as value,
 * attached to the lease of the session. The key that was created first is the holder's. This is the
 * layout of a mutex in etcd's concurrency package with the prefix {@code /coordination/lock/NAME}.
 *
 * <pre>{@code
 * FencedLock lock = store.coordination().lock("jobs/nightly");
 * try (HeldLock held = lock.lock(Duration.ofSeconds(5))) {
 *   store.txn().when(held.guard()).then(Op.put("/jobs/nightly", "done")).commit();
 * }
 * }</pre>
 */
public interface FencedLock {
  /** The name of the lock. */
  String name();

  /**
   * Acquires the lock, waiting at most for {@code timeout}, and for up to two seconds more if the
   * store does not respond. The call keeps waiting while there is no leader. If this throws, the
   * lock is not held, and the call leaves the queue, immediately or as soon as the store can be
   * reached. If the thread is interrupted while it waits, this throws {@link UnavailableException},
   * unless the lock was acquired at that very moment; then it is returned. In both cases the
   * interrupt flag stays set.
   *
   * @throws InvalidDurationException if {@code timeout} is negative; zero tries once, and there is
   *     no upper limit
   * @throws AcquireTimeoutException if the lock was held elsewhere until the timeout expired
   * @throws NoLeaderException if the timeout expired while there was no leader, so that it is not
   *     known whether the lock is free
   * @throws SessionLostException if the session has ended, before or during the wait
   * @throws NotPermittedException if the store is read-only
   * @throws NoSpaceException if the store is full
   * @throws OverloadedException if the session already holds or waits for 10,000 locks and similar
   *     resources
   * @throws UnavailableException if the store did not respond in time, or the thread was
   *     interrupted
   * @throws StoreClosedException if the store is closed
   */
  HeldLock lock(Duration timeout);

  /**
   * Acquires the lock if it has no holder and no waiters. Otherwise this returns empty, and nothing
   * has changed. Blocks for one write, and throws the same exceptions as {@link #lock}.
   */
  Optional<HeldLock> tryLock();

  /**
   * Like {@link #lock}, but no thread waits. Threads and failures are as described in {@link
   * io.replistore.api.AsyncStore}. The calls of one thread enter the queue in their order; on a
   * client, consecutive readers enter in any order. Attempts such as {@link #tryLockAsync}, calls
   * that can hold together, and calls that an outage delays may also be reordered.
   *
   * <p>Cancelling the returned future leaves the queue, and releases the lock if it was just
   * acquired. So does completing it in any other way, such as {@code orTimeout}. If {@code cancel}
   * returns false, the future may already contain a lock, which the caller must close.
   *
   * <p>Cancelling a dependent stage does not leave the queue. If all stages that would receive the
   * lock were cancelled or have timed out when its turn comes, the lock is passed on and the future
   * stays incomplete. Using the future within a minute repeats the request; afterwards it is
   * cancelled. This does not cover a lock that one stage hands to the next, so prefer {@link
   * #withLockAsync}.
   */
  CompletableFuture<HeldLock> lockAsync(Duration timeout);

  /** Like {@link #tryLock}, without blocking; see {@link #lockAsync}. */
  CompletableFuture<Optional<HeldLock>> tryLockAsync();

  /**
   * Acquires the lock like {@link #lockAsync}, calls {@code work}, and releases the lock when the
   * stage that it returns has completed, normally or not. The returned future then has the outcome
   * of that stage. If {@code work} throws or returns null, the lock is released and the future
   * fails.
   *
   * <p>If the caller cancels or completes the future while it waits, as {@code orTimeout} does, the
   * request leaves the queue and {@code work} is not called. Work that has started is not
   * cancelled, and keeps the lock until it ends.
   *
   * @param timeout limits the wait for the lock, not the work
   * @param work called on a callback thread of the store
   */
  default <T extends @Nullable Object> CompletableFuture<T> withLockAsync(
      Duration timeout, Function<? super HeldLock, ? extends CompletionStage<T>> work) {
    Objects.requireNonNull(work, "work");
    return ScopedWork.run(lockAsync(timeout), work, HeldLock::closeAsync);
  }
}
