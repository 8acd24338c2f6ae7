package io.replistore.core.util;

import io.replistore.api.internal.MessageText;

/** Keeps the application's text from forging or flooding a log line. */
public final class LogText {
  private LogText() {}

  /**
   * {@code text} on one line, cut after about {@code charsMax}, with control characters escaped.
   */
  public static String of(String text, int charsMax) {
    return MessageText.line(text, charsMax);
  }
}
