package io.replistore.core.internal.common.util;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Helpers for {@link CompletableFuture}. */
public final class Futures {
  private Futures() {}

  /** Returns the future from {@code call}, or a failed future if the call throws. */
  public static <T> CompletableFuture<T> of(Supplier<CompletableFuture<T>> call) {
    try {
      return call.get();
    } catch (Exception e) { // The call may run the application's code, which need not declare it.
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Unwraps the CompletionException and ExecutionException layers around a failure. */
  public static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
    return wraps && cause != null ? cause(cause) : failure;
  }
}
