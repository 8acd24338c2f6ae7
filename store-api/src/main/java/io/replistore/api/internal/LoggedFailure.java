package io.replistore.api.internal;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes an exception safe to log, because its messages may quote stored values. An instance stands
 * in for an exception whose class cannot be copied. Only for Replistore's own modules: it may
 * change in any release.
 */
public final class LoggedFailure extends Exception {
  private static final long serialVersionUID = 1;
  private static final int CHARS_MAX = 4_000;
  private static final int EXCEPTIONS_MAX = 100;

  private LoggedFailure(String description, @Nullable Throwable cause) {
    super(MessageText.line(description, CHARS_MAX), cause);
  }

  /**
   * Returns {@code failure} itself if no message in it can forge a log line, and otherwise a copy
   * with escaped messages. The copy has the same classes where possible, because logging backends
   * group by them.
   */
  public static Throwable of(Throwable failure) {
    try {
      return isSafe(failure, newSet()) ? failure : copy(failure, newSet());
    } catch (Throwable broken) { // The application may have overridden any method.
      return new LoggedFailure(failure.getClass().getName(), null);
    }
  }

  private static Set<Throwable> newSet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }

  private static boolean isSafe(@Nullable Throwable failure, Set<Throwable> seen) {
    if (failure == null || !seen.add(failure)) {
      return true;
    }
    String text = failure + " " + failure.getMessage();
    boolean isSafe =
        seen.size() < EXCEPTIONS_MAX
            && text.equals(MessageText.line(text, Integer.MAX_VALUE))
            && isSafe(failure.getCause(), seen);
    for (Throwable suppressed : failure.getSuppressed()) {
      isSafe = isSafe && isSafe(suppressed, seen);
    }
    return isSafe;
  }

  private static Throwable copy(Throwable original, Set<Throwable> seen) {
    seen.add(original);
    Throwable cause = original.getCause();
    Throwable copy = like(original, cause != null && isNew(cause, seen) ? copy(cause, seen) : null);
    copy.setStackTrace(original.getStackTrace());
    for (Throwable suppressed : original.getSuppressed()) {
      if (isNew(suppressed, seen)) {
        copy.addSuppressed(copy(suppressed, seen));
      }
    }
    return copy;
  }

  private static boolean isNew(Throwable failure, Set<Throwable> seen) {
    return seen.size() < EXCEPTIONS_MAX && !seen.contains(failure);
  }

  private static Throwable like(Throwable original, @Nullable Throwable cause) {
    String message = original.getMessage();
    String escaped = message == null ? null : MessageText.line(message, CHARS_MAX);
    try {
      Throwable copy = construct(original.getClass(), escaped, cause);
      // A constructor may take its string for something other than the message.
      if (Objects.equals(copy.getMessage(), escaped) && isSafe(copy, newSet())) {
        return copy;
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      // The class has no usual constructor.
    }
    return new LoggedFailure(original.toString(), cause);
  }

  private static Throwable construct(
      Class<? extends Throwable> type, @Nullable String message, @Nullable Throwable cause)
      throws ReflectiveOperationException {
    try {
      return type.getConstructor(String.class, Throwable.class).newInstance(message, cause);
    } catch (NoSuchMethodException e) {
      Throwable copy = type.getConstructor(String.class).newInstance(message);
      return cause == null ? copy : copy.initCause(cause);
    }
  }
}
