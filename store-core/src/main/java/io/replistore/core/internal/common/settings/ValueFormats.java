package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.TypedText;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations and sizes. As in Spring, a number without a unit means milliseconds or bytes.
 * That is rejected where the result is so small that the user must have meant another unit.
 */
public final class ValueFormats {
  private static final Log log = Slf4jLog.of(ValueFormats.class);

  /** The smallest plausible number of milliseconds for a timeout. */
  private static final long TIMEOUT_MILLIS_MIN = 50;

  /** The same for the durations that people think of in minutes or hours. */
  private static final long PERIOD_MILLIS_MIN = 10_000;

  private static final long BYTES_MIN = 10_000;
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");
  private static final Pattern SIZE =
      Pattern.compile("\\+?([0-9]+(?:\\.[0-9]+)?)(?:([KMGT])I?)?(B?)");
  private static final Pattern BLANKS = Pattern.compile("^[\\h\\v]++|(?<![\\h\\v])[\\h\\v]++$");
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

  /** Not the number in "disk #1". */
  static final Pattern COMMENT = Pattern.compile("(?:^|\\h)[#;](?!\\d)");

  private ValueFormats() {}

  /** {@code text} without the blanks, also no-break spaces, and the quotes around it. */
  public static String unquote(String text) {
    String bare = BLANKS.matcher(text).replaceAll("");
    return isQuoted(bare) ? bare.substring(1, bare.length() - 1).strip() : bare;
  }

  static boolean isQuoted(String text) {
    return QUOTED.matcher(text).matches();
  }

  /** Rejects the syntax of other formats, which would become part of the value. */
  static void requireLiteral(String name, String text) {
    if (COMMENT.matcher(text).find()) {
      throw new InvalidConfigException(name, text, "has a comment; move that to its own line");
    }
    if (text.matches("[“”‘’„].*|\"[^\"]*|'[^']*")) {
      throw new InvalidConfigException(name, text, "has a curly or unmatched quote; remove it");
    }
  }

  /** Rejects what Spring, Kubernetes or a shell should have expanded. */
  static void requireExpanded(String name, String text) {
    // The starter used to accept $(NAME), so a member may have its data under that name.
    if (text.contains("${") || (text.contains("$(") && !new File(text).exists())) {
      throw new InvalidConfigException(
          name, text, "has an unresolved placeholder; define it, or write the value");
    }
    if (text.startsWith("~")) {
      throw new InvalidConfigException(
          name, text, "starts with ~, which only a shell expands; write a plain path, or $HOME");
    }
  }

  static Duration timeout(String name, String text) {
    return duration(name, text, TIMEOUT_MILLIS_MIN);
  }

  static Duration period(String name, String text) {
    return warnWithoutUnit(name, text, duration(name, text, PERIOD_MILLIS_MIN));
  }

  static AutoCompaction history(String name, String text) {
    Duration time = period(name, text);
    return time.isZero() ? AutoCompaction.off() : AutoCompaction.keepFor(time);
  }

  static Duration checkInterval(String name, String text) {
    Duration value = timeout(name, text);
    // Whole hours in seconds, such as 3600. A rejection would stop the members that run with it.
    if (NUMBER.matcher(text).matches()
        && value.toMillis() % 3600 == 0
        && value.toMillisPart() != 0
        && value.toMillis() <= 86_400) {
      log.warn("{}={} has no unit and is read as seconds; add a unit", name, text);
      return Duration.ofSeconds(value.toMillis());
    }
    return warnWithoutUnit(name, text, value);
  }

  /** For the time until a step that cannot be undone, so the unit must be explicit. */
  static Duration durationOrNever(String name, String text) {
    if (text.equalsIgnoreCase("never")) {
      return ChronoUnit.FOREVER.getDuration();
    }
    if (!text.matches("(?i)0|[0-9]+(ms|[smhd])|P[0-9T].*")) {
      throw new InvalidConfigException(name, text, "must be 0, never, or a duration such as 7d");
    }
    return timeout(name, text);
  }

  private static Duration duration(String name, String text, long bareMillisMin) {
    boolean isBare = NUMBER.matcher(text).matches();
    Duration value;
    try {
      value = TypedText.duration(isBare ? text + "ms" : text);
    } catch (IllegalArgumentException | ArithmeticException | DateTimeParseException e) {
      throw new InvalidConfigException(name, text, "must be a duration such as 500ms, 30s or 1h");
    }
    if (value.isNegative()) {
      throw new InvalidConfigException(name, text, "must not be negative");
    }
    if (isBare && !value.isZero() && value.toMillis() < bareMillisMin) {
      throw new InvalidConfigException(
          name,
          text,
          "has no unit, so it would mean %1$s milliseconds; write %1$ss, %1$sm or %1$sh"
              .formatted(text));
    }
    return value;
  }

  private static Duration warnWithoutUnit(String name, String text, Duration value) {
    if (NUMBER.matcher(text).matches() && !value.isZero()) {
      log.warn("{}={} has no unit and is read as milliseconds; add a unit", name, text);
    }
    return value;
  }

  /** As in Spring, all units are powers of 1,024: 2GB, 2GiB, 2Gi and 2G are the same. */
  static long size(String name, String text) {
    Matcher size = SIZE.matcher(text.replace(" ", "").toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      throw new InvalidConfigException(name, text, "must be a size such as 512MB or 2GiB");
    }
    int power = size.group(2) == null ? 0 : "KMGT".indexOf(size.group(2)) + 1;
    BigDecimal number = new BigDecimal(size.group(1));
    BigInteger bytes = number.multiply(BigDecimal.valueOf(1L << (10 * power))).toBigInteger();
    if (bytes.bitLength() >= Long.SIZE) {
      throw new InvalidConfigException(name, text, "is too large");
    }
    boolean hasUnit = power > 0 || !size.group(3).isEmpty();
    if (!hasUnit && number.signum() > 0 && bytes.longValue() < BYTES_MIN) {
      throw new InvalidConfigException(
          name,
          text,
          "has no unit, so it would mean %1$s bytes; write %1$sMB or %1$sGB".formatted(text));
    }
    return bytes.longValue();
  }
}
