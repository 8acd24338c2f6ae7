package io.replistore.simulator.worker;

import io.replistore.api.error.InvalidConfigException;
import java.util.Locale;
import java.util.Optional;

/** Reads system properties, or else environment variables, which Gradle passes on to tests. */
final class Settings {
  private Settings() {}

  static Optional<String> get(String property) {
    String variable = property.toUpperCase(Locale.ROOT).replace('.', '_');
    return Optional.ofNullable(System.getProperty(property, System.getenv(variable)))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }

  static Optional<Long> number(String property, long min) {
    return get(property).map(text -> parse(property, text, min));
  }

  private static long parse(String property, String text, long min) {
    if (!text.matches("\\d{1,18}") || Long.parseLong(text) < min) {
      throw new InvalidConfigException(property, text, "must be a whole number of at least " + min);
    }
    return Long.parseLong(text);
  }
}
