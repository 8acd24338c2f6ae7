package io.replistore.core.recipes.config;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;

/** Makes the reason of a rejection safe to log. Any writer of the keys can choose parts of it. */
public final class RejectionText {
  private static final int LENGTH_MAX = 1_000;

  private RejectionText() {}

  /** Describes what a reader threw. A value that could not be parsed is omitted. */
  public static String of(Throwable cause) {
    return of(
        cause instanceof InvalidArgumentException invalid
            ? invalid.name() + " " + invalid.requirement()
            : StoreException.describe(cause));
  }

  /** {@code text} on one line of bounded length, with control characters escaped. */
  public static String of(String text) {
    StringBuilder line = new StringBuilder();
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      if (line.length() >= LENGTH_MAX) {
        return line + "...";
      }
      int c = text.codePointAt(at);
      switch (Character.getType(c)) {
        case Character.CONTROL,
            Character.FORMAT,
            Character.LINE_SEPARATOR,
            Character.PARAGRAPH_SEPARATOR ->
            line.append("\\u%04x".formatted(c));
        default -> line.appendCodePoint(c);
      }
    }
    return line.toString();
  }
}
