package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.internal.MessageText;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** A copy of an application's exception whose messages cannot forge a log line. */
public final class LoggedFailure extends Exception {
  private static final long serialVersionUID = 1;
  private static final int CHARS_MAX = 4_000;
  private static final int EXCEPTIONS_MAX = 100;

  private LoggedFailure(Throwable original, Set<Throwable> seen) {
    super(MessageText.line(original.toString(), CHARS_MAX));
    setStackTrace(original.getStackTrace());
    Throwable cause = original.getCause();
    if (cause != null && seen.size() < EXCEPTIONS_MAX && seen.add(cause)) {
      initCause(new LoggedFailure(cause, seen));
    }
    for (Throwable suppressed : original.getSuppressed()) {
      if (seen.size() < EXCEPTIONS_MAX && seen.add(suppressed)) {
        addSuppressed(new LoggedFailure(suppressed, seen));
      }
    }
  }

  /** Returns {@code failure} itself if all its messages are safe, so that logs keep its class. */
  public static Throwable of(Throwable failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    seen.add(failure);
    Throwable copy = new LoggedFailure(failure, seen);
    boolean isSafe =
        seen.size() < EXCEPTIONS_MAX
            && seen.stream()
                .map(each -> each + " " + each.getMessage())
                .allMatch(text -> text.equals(MessageText.line(text, Integer.MAX_VALUE)));
    return isSafe ? failure : copy;
  }
}
