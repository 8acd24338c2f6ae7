package io.replistore.api.internal;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * Formats values for exceptions and log lines. Only for Replistore's own modules: it may change in
 * any release.
 */
public final class MessageText {
  /** Stands for a value that must not be shown. It is not valid Base64. */
  public static final String MASK = "******";

  private static final int CHARS_MAX = 300;

  private MessageText() {}

  /** An exact duration, such as {@code 250 ms}, {@code 7.5 s}, {@code 5 min} or {@code 24 h}. */
  public static String duration(Duration duration) {
    long whole = duration.toSeconds();
    if (whole != 0 && whole % 60 == 0 && duration.toNanosPart() == 0) {
      return whole % 3600 == 0 ? duration.toHours() + " h" : duration.toMinutes() + " min";
    }
    BigDecimal seconds =
        BigDecimal.valueOf(whole).add(BigDecimal.valueOf(duration.toNanosPart(), 9));
    return duration.isZero() || seconds.abs().compareTo(BigDecimal.ONE) >= 0
        ? seconds.stripTrailingZeros().toPlainString() + " s"
        : seconds.movePointRight(3).stripTrailingZeros().toPlainString() + " ms";
  }

  /** {@code text} in quotes, so that it can forge neither a log line nor a field of one. */
  public static String quoted(String text) {
    return '"' + line(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }

  /** As {@link #line(String, int)}, with a limit that suits names and keys. */
  public static String line(String text) {
    return line(text, CHARS_MAX);
  }

  /**
   * {@code text} on one line, cut after about {@code charsMax}, with control characters escaped.
   */
  public static String line(String text, int charsMax) {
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

  /** The two largest units of {@code age}. */
  public static String age(Duration age) {
    if (age.toDays() > 0) {
      return age.toDays() + " d " + age.toHoursPart() + " h";
    }
    if (age.toHours() > 0) {
      return age.toHours() + " h " + age.toMinutesPart() + " min";
    }
    return (age.toMinutes() > 0 ? age.toMinutes() + " min " : "") + age.toSecondsPart() + " s";
  }
}
