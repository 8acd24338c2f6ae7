package io.replistore.server;

import java.util.Map;

/** The log level of the server. */
final class LogLevel {
  /** Maps etcd's level names to ours. etcd has several fatal levels. */
  private static final Map<String, String> NAMES =
      Map.of(
          "debug", "debug",
          "info", "info",
          "warn", "warn",
          "error", "error",
          "dpanic", "error",
          "panic", "error",
          "fatal", "error");

  private LogLevel() {}

  /** Sets the level if the flag is given. Works only before the first logger is created. */
  static void set(Flags flags) {
    if (flags.has("log-level")) {
      String given = flags.word("log-level", "");
      String level = NAMES.get(given);
      if (level == null) {
        throw Flags.invalid("log-level", given, "debug, info, warn, error, panic or fatal");
      }
      System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", level);
    }
  }
}
