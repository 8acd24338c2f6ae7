package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Waits for futures and locks on the caller's thread. */
public final class BlockingWaits {
  /**
   * With a leader, a request gets at least this long even if the caller's timeout is shorter. The
   * response normally arrives within milliseconds, and only it reveals the true state. A busy
   * machine can pause for a second.
   */
  private static final Duration RESPONSE_TIME_MIN = Duration.ofSeconds(2);

  /** The longest timeout that a request can have. */
  private static final Duration REQUEST_MAX = Duration.ofDays(1);

  private BlockingWaits() {}

  /**
   * The deadline for a caller's {@code timeout}; throws if that is negative. A deadline limits only
   * the wait for other clients, so a recipe must make one attempt even if it has already passed.
   */
  public static Deadline deadline(Duration timeout, Ticker ticker) {
    if (timeout.isNegative()) {
      throw new InvalidDurationException("timeout", timeout, ChronoUnit.FOREVER.getDuration());
    }
    return Deadline.after(timeout, ticker);
  }

  /**
   * The timeout for a request to {@code store} that is sent now. Without a leader, there is no
   * point in waiting beyond the deadline.
   */
  public static Duration requestTimeout(Deadline deadline, RecipeStore store) {
    long leastNanos = store.cluster().leader().isEmpty() ? 1 : RESPONSE_TIME_MIN.toNanos();
    return Duration.ofNanos(
        Math.min(Math.max(deadline.leftNanos(), leastNanos), REQUEST_MAX.toNanos()));
  }

  /**
   * Throws if {@code store} has no leader at the end of a wait, because it is then unknown whether
   * the awaited event happened.
   */
  public static void checkLeader(RecipeStore store) {
    if (store.cluster().leader().isEmpty()) {
      throw noLeader(store);
    }
  }

  /** Explains the absence of a leader as health does, which names the unreachable members. */
  public static NoLeaderException noLeader(RecipeStore store) {
    String reason = store.cluster().localHealth().reason();
    return reason.isEmpty() ? new NoLeaderException() : new NoLeaderException(reason);
  }

  private static UnavailableException noResponse(Deadline deadline, RecipeStore store) {
    return store.cluster().leader().isEmpty()
        ? noLeader(store)
        : new DeadlineExceededException(deadline.timeout());
  }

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

  /** A copy of {@code future} that fails if {@code deadline} passes first. */
  public static <T> CompletableFuture<T> within(
      CompletableFuture<T> future, Deadline deadline, RecipeStore store, Ticker ticker) {
    CompletableFuture<T> own = future.copy();
    Ticker.Timer timer =
        ticker.schedule(
            requestTimeout(deadline, store),
            () -> own.completeExceptionally(noResponse(deadline, store)));
    return own.whenComplete((value, failure) -> timer.cancel());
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
