package io.replistore.core.recipes.config;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps configuration values out of what a reader has thrown. Parsers such as {@code URI.create}
 * quote their input, and the application logs the exception with all its causes.
 */
final class MaskedFailure {
  private final ConfigContent values;

  /** A chain of causes can have a cycle. */
  private final Set<Throwable> copied = identitySet();

  private MaskedFailure(ConfigContent values) {
    this.values = values;
  }

  /**
   * A masked copy if {@code failure} quotes one of {@code values}. Applications test the class of
   * the exception, so one that cannot be copied with its class is returned as it is.
   */
  static RuntimeException of(RuntimeException failure, ConfigContent values) {
    Throwable masked = ofAnyClass(failure, values);
    return masked.getClass() == failure.getClass() ? (RuntimeException) masked : failure;
  }

  /** Like {@link #of}, but the copy has another class if necessary. */
  static Throwable ofAnyClass(Throwable failure, ConfigContent values) {
    return new MaskedFailure(values).masked(failure);
  }

  private Throwable masked(Throwable original) {
    if (!quotes(original, identitySet())) {
      return original;
    }
    copied.add(original);
    Throwable copy =
        withSameClass(original)
            .orElseGet(() -> new RuntimeException(RejectionText.mask(original.toString(), values)));
    copy.setStackTrace(original.getStackTrace());
    Throwable cause = original.getCause();
    if (cause != null && !copied.contains(cause)) {
      copy.initCause(masked(cause));
    }
    for (Throwable suppressed : original.getSuppressed()) {
      if (!copied.contains(suppressed)) {
        copy.addSuppressed(masked(suppressed));
      }
    }
    return copy;
  }

  private boolean quotes(@Nullable Throwable failure, Set<Throwable> seen) {
    if (failure == null || !seen.add(failure)) {
      return false;
    }
    String message = failure.getMessage();
    boolean quotes = message != null && !RejectionText.mask(message, values).equals(message);
    for (Throwable suppressed : failure.getSuppressed()) {
      quotes = quotes || quotes(suppressed, seen);
    }
    return quotes || quotes(failure.getCause(), seen);
  }

  /** Only for classes of the JDK: the copy of another exception would lose its fields. */
  private Optional<Throwable> withSameClass(Throwable original) {
    Class<? extends Throwable> type = original.getClass();
    if (!type.getName().startsWith("java.")) {
      return Optional.empty();
    }
    String message = original.getMessage();
    try {
      Throwable copy =
          type.getConstructor(String.class)
              .newInstance(message == null ? null : RejectionText.mask(message, values));
      // A few classes fix their cause in the constructor.
      type.getConstructor(String.class).newInstance("").initCause(null);
      return Optional.of(copy);
    } catch (ReflectiveOperationException | IllegalStateException e) {
      return Optional.empty();
    }
  }

  private static Set<Throwable> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
