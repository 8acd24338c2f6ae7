package io.replistore.core.internal.recipes.config.stored;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/** When a version was written, and by whom. An unknown instance or user is empty. */
public record Authorship(long epochMillis, String instance, String user) {
  public static final long NO_TIME = Long.MIN_VALUE;
  public static final Authorship UNKNOWN = new Authorship(NO_TIME, "", "");

  private static final int NAME_CHARS_MAX = 128;

  public static Authorship of(long epochMillis, String instance, String user) {
    return new Authorship(epochMillis, shortened(instance), shortened(user));
  }

  private static String shortened(String name) {
    String start = name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
    // Replaces half of a surrogate pair, which cannot be stored.
    return new String(start.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  public Optional<Instant> time() {
    return epochMillis == NO_TIME
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(epochMillis));
  }
}
