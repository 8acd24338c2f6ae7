package io.replistore.examples.orders.soak;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One event in an instance's log, in Spring Boot's default format. */
record LogLine(String instance, Instant time, String level, String logger, String message) {
  private static final Pattern FORMAT =
      Pattern.compile("(\\d{4}-\\S+) +([A-Z]+) .*?(\\S+) +: (.*)");
  private static final int KIND_CHARS_MAX = 200;

  /** Skips other lines, such as stack traces. */
  static List<LogLine> parse(String instance, List<String> lines) {
    return lines.stream()
        .map(FORMAT::matcher)
        .filter(Matcher::matches)
        .map(line ->
            new LogLine(
                instance,
                OffsetDateTime.parse(line.group(1)).toInstant(),
                line.group(2),
                line.group(3),
                line.group(4)))
        .toList();
  }

  /** The event without what varies: numbers, IDs, and the fields at the end of the message. */
  String kind() {
    String text = message.replaceFirst(" \\w+=.*", "").replaceAll("\\w*\\d\\w*", "#");
    return "%s %s: %s"
        .formatted(
            level,
            logger.substring(logger.lastIndexOf('.') + 1),
            text.substring(0, Math.min(text.length(), KIND_CHARS_MAX)));
  }
}
