package io.replistore.spring.internal.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;

/** Applies changes of {@code logging.level.*}, which Spring Boot itself reads only at startup. */
final class LogLevels {
  private final @Nullable LoggingSystem system;
  private final LoggerGroups groups;

  LogLevels(ApplicationContext context) {
    this.system = context.getBeanProvider(LoggingSystem.class).getIfUnique();
    this.groups = context.getBeanProvider(LoggerGroups.class).getIfUnique(LoggerGroups::new);
  }

  /** The configured level of each logger and group. */
  static Map<String, LogLevel> read(Binder binder) {
    return binder
        .bind("logging.level", Bindable.mapOf(String.class, LogLevel.class))
        .orElseGet(Map::of);
  }

  record Logging(Map<String, LogLevel> level) {}

  static void declare(Declarations all) {
    all.addClass(
        StoredInputs.relaxed("logging"),
        Logging.class,
        false,
        Optional.empty(),
        new Declaration.Origin(false, false));
  }

  /** Sets only the levels that differ, so that those set through the actuator stay. */
  void change(Map<String, LogLevel> before, Map<String, LogLevel> after) {
    Map<String, LogLevel> old = byLogger(before);
    Map<String, LogLevel> now = byLogger(after);
    Stream.concat(old.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(logger -> old.get(logger) != now.get(logger))
        .forEach(logger -> set(logger, now.get(logger)));
  }

  /** Expands groups. The level of a logger takes precedence over that of its group. */
  private Map<String, LogLevel> byLogger(Map<String, LogLevel> levels) {
    Map<String, LogLevel> loggers = new HashMap<>();
    levels.forEach((name, level) -> {
      LoggerGroup group = groups.get(name);
      if (group != null && group.hasMembers()) {
        group.getMembers().forEach(member -> loggers.putIfAbsent(member, level));
      } else {
        boolean isRoot = name.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME);
        loggers.put(isRoot ? LoggingSystem.ROOT_LOGGER_NAME : name, level);
      }
    });
    return loggers;
  }

  private void set(String logger, @Nullable LogLevel level) {
    if (system != null) {
      // Without a level a logger inherits one, which the root logger cannot.
      boolean needsLevel = level == null && logger.equals(LoggingSystem.ROOT_LOGGER_NAME);
      system.setLogLevel(logger, needsLevel ? LogLevel.INFO : level);
    }
  }
}
