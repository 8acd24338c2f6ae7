package io.replistore.core.internal.recipes.config;

import java.time.Duration;

/** Formats a default as an operator would type it. */
public final class DurationText {
  private DurationText() {}

  /** In the largest unit that is exact, such as {@code 90s}; otherwise in ISO 8601. */
  public static String of(Duration duration) {
    long seconds = duration.toSeconds();
    if (duration.toNanosPart() != 0) {
      boolean isInMillis = duration.toNanosPart() % 1_000_000 == 0 && duration.toDays() == 0;
      return isInMillis ? duration.toMillis() + "ms" : duration.toString();
    }
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + "s";
    }
    if (seconds % 3_600 != 0) {
      return duration.toMinutes() + "m";
    }
    return seconds % 86_400 != 0 ? duration.toHours() + "h" : duration.toDays() + "d";
  }
}
