package io.replistore.core.util;

/** Keeps the application's text from forging or flooding a log line. */
public final class LogText {
  private LogText() {}

  /**
   * {@code text} on one line, cut after about {@code charsMax}, with control characters escaped.
   */
  public static String of(String text, int charsMax) {
    StringBuilder line = new StringBuilder();
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      if (line.length() >= charsMax) {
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
