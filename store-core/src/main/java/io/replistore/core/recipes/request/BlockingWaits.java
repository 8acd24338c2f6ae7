package io.replistore.core.recipes.request;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.threads.Rethrown;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Waits for futures and locks on the caller's thread. */
public final class BlockingWaits {
  private BlockingWaits() {}

  /**
   * Returns the result of {@code future}, or throws its failure. An interrupt ends the wait, but
   * does not cancel the future.
   */
  public static <T> T result(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      throw interrupted(e);
    } catch (ExecutionException e) {
      throw Rethrown.here(RequestFailures.asStoreException(e));
    }
  }

  /** Like {@link #result(CompletableFuture)}, but throws if {@code deadline} passes first. */
  public static <T> T result(
      CompletableFuture<T> future, Deadline deadline, ReplicatedStore store, Ticker ticker) {
    if (future.isDone()) {
      return result(future);
    }
    CompletableFuture<T> own = future.copy();
    Ticker.Timer timer =
        ticker.schedule(
            deadline.forRequest(store),
            () -> own.completeExceptionally(deadline.noResponse(store)));
    try {
      return result(own);
    } finally {
      timer.cancel();
    }
  }

  /** Translates {@code e}: nothing was changed, and the interrupt flag is restored. */
  public static UnavailableException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new UnavailableException("interrupted while waiting", e);
  }

  /** Takes {@code lock}, or throws {@link UnavailableException}. */
  public static void lock(ReentrantLock lock) {
    try {
      lock.lockInterruptibly();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Like {@link #lock}, but returns false if the timeout of {@code timing} passes first. */
  public static boolean tryLock(ReentrantLock lock, RequestTimeouts timing) {
    Optional<Duration> timeout = timing.next();
    if (timeout.isEmpty()) {
      lock(lock);
      return true;
    }
    try {
      return lock.tryLock(timeout.get().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }
}
