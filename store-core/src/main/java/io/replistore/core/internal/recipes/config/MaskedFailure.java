package io.replistore.core.internal.recipes.config;

import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.IdentityHashMap;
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
   * A masked copy if {@code failure} quotes one of {@code values}. Applications test the classes of
   * an exception and its causes, so one that cannot be copied with its class stays as it is.
   */
  static RuntimeException of(RuntimeException failure, ConfigContent values) {
    return (RuntimeException) new MaskedFailure(values).masked(failure);
  }

  private Throwable masked(Throwable original) {
    if (!quotes(original, identitySet())) {
      return original;
    }
    copied.add(original);
    Throwable cause = original.getCause();
    Throwable copy = copy(original, cause == null || copied.contains(cause) ? null : masked(cause));
    if (copy == null) {
      return original;
    }
    copy.setStackTrace(original.getStackTrace());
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
  private @Nullable Throwable copy(Throwable original, @Nullable Throwable cause) {
    Class<? extends Throwable> type = original.getClass();
    if (!type.getName().startsWith("java.")) {
      return null;
    }
    if (original instanceof URISyntaxException uri) { // the cause of a failed URI.create
      String input = RejectionText.mask(uri.getInput(), values);
      return new URISyntaxException(input, uri.getReason(), uri.getIndex()).initCause(cause);
    }
    String text = original.getMessage();
    String message = text == null ? null : RejectionText.mask(text, values);
    if (type == AssertionError.class) {
      return new AssertionError(message, cause);
    }
    try {
      return type.getConstructor(String.class).newInstance(message).initCause(cause);
    } catch (ReflectiveOperationException | IllegalStateException e) {
      return null; // The class lacks that constructor, or fixes its cause in it.
    }
  }

  private static Set<Throwable> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
