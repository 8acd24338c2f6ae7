package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.PermitsMismatchException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A distributed semaphore: a fixed number of permits for all members and threads that use the
 * store. Requests are served in strict FIFO order, so a request for many permits is not overtaken
 * by later requests for few. When the session of a holder ends, its permits become available again.
 * See {@link Fenced} for the guarantees and their limits. A semaphore can have several holders at
 * once; their tokens increase in the order of their requests.
 *
 * <p>While any request holds or waits for permits, requests with a different number of permits are
 * rejected. A semaphore that is not in use has no keys, and accepts any number.
 *
 * <p>All waiting requests of a process share one watcher, which counts the released permits. A
 * request reads the store again only when enough permits are available for it.
 *
 * <p><b>Keys.</b> {@code /coordination/semaphore/NAME/holders/of-PERMITS/LEASE-NUMBER}, with the
 * number of requested permits, attached to the lease of the session.
 *
 * <pre>{@code
 * FencedSemaphore semaphore = store.coordination().semaphore("uploads", 4);
 * try (HeldPermits held = semaphore.acquire(Duration.ofSeconds(5))) { ... }
 * }</pre>
 */
public interface FencedSemaphore {
  /** The name of the semaphore. */
  String name();

  /** The total number of permits. */
  int permits();

  /** Waits for one permit; see {@link #acquire(int, Duration)}. */
  default HeldPermits acquire(Duration timeout) {
    return acquire(1, timeout);
  }

  /**
   * Acquires {@code permits} permits, waiting at most for {@code timeout}. Throws the exceptions of
   * {@link FencedLock#lock}, in addition to those listed here.
   *
   * @throws InvalidArgumentException if {@code permits} is not positive, or more than the semaphore
   *     has
   * @throws PermitsMismatchException if the semaphore is in use with another number of permits
   */
  HeldPermits acquire(int permits, Duration timeout);

  /** Tries to acquire one permit; see {@link #tryAcquire(int)}. */
  default Optional<HeldPermits> tryAcquire() {
    return tryAcquire(1);
  }

  /**
   * Acquires {@code permits} permits if they are available without waiting; otherwise this returns
   * empty. Blocks for one read, and for one write if the permits appear to be available. Throws the
   * same exceptions as {@link #acquire(int, Duration)}.
   */
  Optional<HeldPermits> tryAcquire(int permits);

  /** Waits for one permit; see {@link #acquireAsync(int, Duration)}. */
  default CompletableFuture<HeldPermits> acquireAsync(Duration timeout) {
    return acquireAsync(1, timeout);
  }

  /**
   * Like {@link #acquire(int, Duration)}, but no thread waits. Cancellation works as for {@link
   * FencedLock#lockAsync}.
   */
  CompletableFuture<HeldPermits> acquireAsync(int permits, Duration timeout);

  /** Tries to acquire one permit; see {@link #tryAcquireAsync(int)}. */
  default CompletableFuture<Optional<HeldPermits>> tryAcquireAsync() {
    return tryAcquireAsync(1);
  }

  /** Like {@link #tryAcquire(int)}, without blocking; see {@link FencedLock#lockAsync}. */
  CompletableFuture<Optional<HeldPermits>> tryAcquireAsync(int permits);

  /** Runs {@code work} with one permit; see {@link #withPermitsAsync(int, Duration, Function)}. */
  default <T extends @Nullable Object> CompletableFuture<T> withPermitsAsync(
      Duration timeout, Function<? super HeldPermits, ? extends CompletionStage<T>> work) {
    return withPermitsAsync(1, timeout, work);
  }

  /**
   * Acquires permits like {@link #acquireAsync(int, Duration)}, calls {@code work}, and always
   * releases them, as {@link FencedLock#withLockAsync} does.
   */
  default <T extends @Nullable Object> CompletableFuture<T> withPermitsAsync(
      int permits,
      Duration timeout,
      Function<? super HeldPermits, ? extends CompletionStage<T>> work) {
    Objects.requireNonNull(work, "work");
    return ScopedWork.run(acquireAsync(permits, timeout), work, HeldPermits::closeAsync);
  }
}
