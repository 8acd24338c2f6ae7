package io.replistore.core.internal.recipes.job;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Comparisons of instants, and their stored form. */
public final class Times {
  /** Later than any run, and still within the range of epoch milliseconds. */
  public static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  private Times() {}

  public static Instant min(Instant a, Instant b) {
    return a.isBefore(b) ? a : b;
  }

  public static Instant max(Instant a, Instant b) {
    return a.isAfter(b) ? a : b;
  }

  /** Prevents overflows. Applications write {@code Long.MAX_VALUE} for "never". */
  public static Duration bounded(Duration duration) {
    Duration century = ChronoUnit.CENTURIES.getDuration();
    return duration.compareTo(century) > 0 ? century : duration;
  }

  static String text(@Nullable Instant time) {
    return time == null ? "-" : Long.toString(time.toEpochMilli());
  }

  static Instant time(String text) {
    return min(Instant.ofEpochMilli(Math.max(0, Long.parseLong(text))), NEVER);
  }

  static @Nullable Instant timeOrNull(String text) {
    return text.equals("-") ? null : time(text);
  }
}
