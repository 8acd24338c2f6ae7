package io.replistore.core.recipes.config;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;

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
    return MessageText.line(text, LENGTH_MAX);
  }
}
