package io.replistore.server;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses Go durations, such as {@code 1h30m}. */
final class Durations {
  private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ms|us|ns|h|m|s)");
  private static final Map<String, Long> NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L);

  private Durations() {}

  /** The value of a flag. In etcd's configuration files, it is a number of nanoseconds. */
  static Duration of(Flags flags, String flag, String otherwise) {
    String text = flags.text(flag, otherwise);
    return parse(flag, text.matches("[0-9]+") ? text + "ns" : text);
  }

  /** The value of a flag that also accepts days and {@code never}, but needs a unit. */
  static Optional<Duration> orNever(Flags flags, String flag) {
    if (!flags.has(flag)) {
      return Optional.empty();
    }
    String text = flags.text(flag, "");
    if (text.equalsIgnoreCase("never")) {
      return Optional.of(ChronoUnit.FOREVER.getDuration());
    }
    if (text.matches("[0-9]{1,9}d")) {
      return Optional.of(Duration.parse("P" + text));
    }
    if (!text.matches("0|(" + PART + ")+")) {
      throw Flags.invalid(flag, text, "0, never, or a duration such as 36h or 7d");
    }
    return Optional.of(parse(flag, text));
  }

  /** Appends {@code unit} to a bare number, and leaves any other text unchanged. */
  static String withUnit(String text, String unit) {
    return Numbers.parse(text)
        .filter(number -> number >= 0)
        .map(number -> number + unit)
        .orElse(text);
  }

  static Duration parse(String flag, String text) {
    if (text.equals("0")) {
      return Duration.ZERO;
    }
    Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT));
    double nanos = 0;
    int end = 0;
    while (part.region(end, part.regionEnd()).lookingAt()) {
      nanos += Double.parseDouble(part.group(1)) * NANOS.getOrDefault(part.group(2), 0L);
      end = part.end();
    }
    if (text.isEmpty() || end != text.length()) {
      throw Flags.invalid(flag, text, "a duration such as 10m or 1h30m");
    }
    return Duration.ofNanos((long) nanos);
  }
}
