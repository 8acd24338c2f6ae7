package io.replistore.api.internal;

import java.lang.reflect.UndeclaredThrowableException;

/**
 * Handles what the application's code throws. Kotlin, Groovy and Lombok throw checked exceptions
 * without declaring them, so a call into the application catches {@link Throwable}. Only for
 * Replistore's own modules: it may change in any release.
 */
public final class ApplicationFailures {
  private ApplicationFailures() {}

  /**
   * Returns {@code failure} for the caller to report, and restores the interrupt flag that an
   * {@link InterruptedException} has cleared. Rethrows an {@link Error}: a lack of memory, for
   * example, does not make the input invalid.
   */
  public static Throwable caught(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return failure;
  }

  /** Like {@link #caught}, and wraps a checked exception, which the caller's callers would miss. */
  public static RuntimeException unchecked(Throwable failure) {
    return caught(failure) instanceof RuntimeException unchecked
        ? unchecked
        : new UndeclaredThrowableException(failure, failure.toString());
  }
}
