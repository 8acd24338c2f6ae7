package io.replistore.server;

import java.util.Map;

/** How much the program logs. */
final class LogLevel {
  /** The names of etcd, and ours for them. It has several for what ends it. */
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

  /** Sets it, if it was asked for, unless there is a logger already: the first one reads it. */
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
