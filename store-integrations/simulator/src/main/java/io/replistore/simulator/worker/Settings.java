package io.replistore.simulator.worker;

import io.replistore.api.error.InvalidConfigException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads system properties, or else environment variables, which Gradle passes on to tests. */
final class Settings {
  private static final List<String> NAMES =
      List.of("replistore.seed", "replistore.seeds", "replistore.minutes", "replistore.workers");

  private Settings() {}

  /** A misspelt name would run other seeds, and pass. Other names may be the application's. */
  static void rejectTypos() {
    for (String property : System.getProperties().stringPropertyNames()) {
      for (String name : NAMES) {
        if (!NAMES.contains(property) && differsInOnePlace(property, name)) {
          throw new InvalidConfigException(
              property, System.getProperty(property, ""), "is unknown; did you mean " + name + "?");
        }
      }
    }
  }

  private static boolean differsInOnePlace(String one, String other) {
    int at = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    return rest(one, at + 1).equals(rest(other, at + 1))
        || rest(one, at + 1).equals(rest(other, at))
        || rest(one, at).equals(rest(other, at + 1));
  }

  private static String rest(String text, int from) {
    return text.substring(Math.min(from, text.length()));
  }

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
