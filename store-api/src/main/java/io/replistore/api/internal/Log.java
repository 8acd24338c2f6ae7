package io.replistore.api.internal;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The log of one class. It escapes every message, argument and exception, so that no text of a user
 * or a peer can forge a line. Formats are those of SLF4J, on which this module does not depend; a
 * last argument that is an exception is logged with its stack trace. Only for Replistore's own
 * modules: it may change in any release.
 */
public abstract class Log {
  /** For the adapter to a logging library. */
  protected Log() {}

  /** Whether lines of {@code level} are written. */
  public abstract boolean isEnabled(Level level);

  /** Writes a line whose parts are escaped. */
  protected abstract void write(Level level, String format, @Nullable Object[] arguments);

  /** Logs a detail for developers. */
  public final void debug(String format, @Nullable Object... arguments) {
    log(Level.DEBUG, format, arguments);
  }

  /** Logs an event. */
  public final void info(String format, @Nullable Object... arguments) {
    log(Level.INFO, format, arguments);
  }

  /** Logs what an operator should look at. */
  public final void warn(String format, @Nullable Object... arguments) {
    log(Level.WARNING, format, arguments);
  }

  /** Logs what an operator must act on. */
  public final void error(String format, @Nullable Object... arguments) {
    log(Level.ERROR, format, arguments);
  }

  private void log(Level level, String format, @Nullable Object[] arguments) {
    if (isEnabled(level)) {
      write(level, MessageText.line(format, Integer.MAX_VALUE), escaped(arguments));
    }
  }

  /** The escaped arguments of a call, for a module that has too few calls for an adapter. */
  public static @Nullable Object[] escaped(@Nullable Object... arguments) {
    @Nullable Object[] escaped = new Object[arguments.length];
    for (int at = 0; at < arguments.length; at++) {
      escaped[at] =
          at == arguments.length - 1 && arguments[at] instanceof Throwable failure
              ? LoggedFailure.of(failure)
              : escapedValue(arguments[at]);
    }
    return escaped;
  }

  /** A number keeps its type, for backends that write arguments as fields. */
  private static @Nullable Object escapedValue(@Nullable Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      return value;
    }
    try {
      String text = value instanceof Object[] array ? Arrays.deepToString(array) : value.toString();
      return MessageText.line(text, Integer.MAX_VALUE);
    } catch (Throwable broken) { // The application's toString must not fail the caller.
      return value.getClass().getName();
    }
  }
}
