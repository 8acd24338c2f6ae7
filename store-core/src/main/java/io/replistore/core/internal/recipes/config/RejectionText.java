package io.replistore.core.internal.recipes.config;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import java.util.Comparator;
import java.util.List;

/** Makes the reason of a rejection safe to log. Any writer of the keys can choose parts of it. */
public final class RejectionText {
  private static final int LENGTH_MAX = 1_000;

  /** Shorter values are mostly numbers and words that the reason needs. */
  private static final int MASKED_LENGTH_MIN = 6;

  private RejectionText() {}

  /** Describes what a reader threw. A value that could not be parsed is omitted. */
  public static String of(Throwable cause) {
    return of(cause, ConfigContent.EMPTY);
  }

  /** Also masks {@code values}, which the exceptions of the reader's own parsers quote. */
  static String of(Throwable cause, ConfigContent values) {
    if (cause instanceof InvalidArgumentException invalid) {
      return of(invalid.name() + " " + invalid.requirement());
    }
    return of(mask(StoreException.describe(cause), values));
  }

  /** {@code text} with a mask in place of each of the {@code values}. */
  static String mask(String text, ConfigContent values) {
    List<String> quoted =
        values.values().values().stream()
            .map(value -> value.utf8().strip())
            .filter(value -> value.length() >= MASKED_LENGTH_MIN)
            .filter(text::contains)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    String masked = text;
    for (String value : quoted) {
      masked = masked.replace(value, MessageText.MASK);
    }
    return masked;
  }

  /** {@code text} on one line of bounded length, with control characters escaped. */
  public static String of(String text) {
    return MessageText.line(text, LENGTH_MAX);
  }
}
