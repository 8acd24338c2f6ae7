package io.replistore.api.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses values as people type them, in the forms that Spring Boot accepts. Only for Replistore's
 * own modules: it may change in any release.
 */
public final class TypedText {
  private static final Pattern WITH_UNIT = Pattern.compile("([+-]?\\d+)([a-z]+)");
  private static final Pattern HEXADECIMAL = Pattern.compile("-?(0x|#).*");

  private TypedText() {}

  /** Removes what editors and shells add: white space around the value, and a byte order mark. */
  private static String stripped(String text) {
    return Utf8Text.withoutMark(text).strip();
  }

  private static String normalized(String text) {
    return stripped(text).toLowerCase(Locale.ROOT);
  }

  /** A decimal or hexadecimal number. */
  public static long number(String text) {
    String digits = normalized(text);
    // Long.decode alone would read a leading zero as octal.
    return HEXADECIMAL.matcher(digits).matches() ? Long.decode(digits) : Long.parseLong(digits);
  }

  /** True or false, on or off, yes or no, or 1 or 0. */
  public static boolean flag(String text) {
    return switch (normalized(text)) {
      case "true", "on", "yes", "1" -> true;
      case "false", "off", "no", "0" -> false;
      default -> throw new IllegalArgumentException("not a flag");
    };
  }

  /** A number with a unit, a duration in ISO-8601 format, or 0. */
  public static Duration duration(String text) {
    String typed = normalized(text);
    Matcher simple = WITH_UNIT.matcher(typed);
    if (simple.matches()) {
      return Duration.of(Long.parseLong(simple.group(1)), unit(simple.group(2)));
    }
    return typed.equals("0") ? Duration.ZERO : Duration.parse(typed);
  }

  private static ChronoUnit unit(String suffix) {
    return switch (suffix) {
      case "ns" -> ChronoUnit.NANOS;
      case "us" -> ChronoUnit.MICROS;
      case "ms" -> ChronoUnit.MILLIS;
      case "s" -> ChronoUnit.SECONDS;
      case "m" -> ChronoUnit.MINUTES;
      case "h" -> ChronoUnit.HOURS;
      case "d" -> ChronoUnit.DAYS;
      default -> throw new IllegalArgumentException("not a unit");
    };
  }

  /** Calls the application's parser, for which white space may be significant. */
  public static <V> V parse(String text, Function<? super String, ? extends V> parser) {
    String line = text.replaceFirst("\r?\n\\z", "");
    String shorter = line.equals(text) || line.endsWith("\n") ? stripped(text) : line;
    if (shorter.equals(text)) {
      return parser.apply(text);
    }
    V value;
    try {
      value = parser.apply(text);
    } catch (Throwable e) {
      ApplicationFailures.caught(e);
      return parse(shorter, parser);
    }
    try {
      return value instanceof Boolean ? parse(shorter, parser) : value;
    } catch (Throwable e) {
      ApplicationFailures.caught(e);
      return value; // The parser requires the white space.
    }
  }
}
