package io.replistore.core.internal.frontend;

import io.replistore.api.Result;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Waits for futures in blocking calls, and converts their failures to the documented exceptions.
 */
public final class BlockingCalls {
  /**
   * How long to wait beyond the timeout. Normally a future ends by itself in time, but not if a
   * test has paused the clock.
   */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private BlockingCalls() {}

  /** Waits for the result of a read, or until a read may be served. */
  public static <T> T forRead(CompletableFuture<T> future, Duration timeout) {
    try {
      return future.get(timeout.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting", e);
    } catch (TimeoutException e) {
      throw new DeadlineExceededException(timeout);
    } catch (ExecutionException e) {
      throw Rethrown.here(asStoreException(e));
    }
  }

  /** Waits for the result of a write, or throws its rejection. */
  public static <T extends Result> T forWrite(CompletableFuture<Outcome> future, Class<T> type) {
    return result(forWrite(future), type);
  }

  /** Waits for a write whose future ends by itself. */
  public static <T> T forWrite(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IndeterminateException("interrupted while waiting for the outcome", e);
    } catch (ExecutionException e) {
      throw Rethrown.here(asStoreException(e));
    }
  }

  /** Returns the result of a write, or throws its rejection. */
  public static <T extends Result> T result(Outcome outcome, Class<T> type) {
    return switch (outcome) {
      case Outcome.Done(var result) -> type.cast(result);
      case Outcome.Rejected(var reason) -> throw Rethrown.here(reason);
      case Outcome.ResponseLost _, Outcome.Forgotten _ ->
          throw new IllegalStateException(
              "the proposer must turn this outcome into an exception: " + outcome);
    };
  }

  /**
   * Applies {@code function} to the result of {@code future}. The function and all dependent
   * actions of the returned future run on {@code callbacks}, even after a failure, and never on the
   * apply thread.
   */
  static <T, R> CompletableFuture<R> later(
      CompletableFuture<T> future, Function<? super T, R> function, Executor callbacks) {
    return future.handleAsync(
        (value, failure) -> {
          if (failure != null) {
            throw asStoreException(failure).copy();
          }
          return function.apply(value);
        },
        callbacks);
  }

  private static StoreException asStoreException(Throwable failure) {
    return StoreException.unexpected("an internal failure", Futures.cause(failure));
  }
}
