package io.replistore.core.settings;

import io.replistore.api.error.InvalidConfigException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** The type of a property's value. */
public enum Format {
  TEXT,
  LIST,
  FLAG,
  INT,
  LONG,
  SIZE,
  DURATION,
  PATH,
  /** Only the starter reads the property, or the section. */
  SPRING;

  Object parse(String name, String text) {
    try {
      return switch (this) {
        case TEXT, SPRING -> text;
        case LIST ->
            Stream.of(text.split(","))
                .map(ValueFormats::unquote)
                .filter(item -> !item.isEmpty())
                .toList();
        case FLAG -> flag(name, text);
        case INT -> Integer.valueOf(text);
        case LONG -> Long.valueOf(text);
        case SIZE -> ValueFormats.size(name, text);
        case DURATION -> ValueFormats.duration(name, text);
        case PATH -> path(name, text);
      };
    } catch (NumberFormatException e) {
      throw new InvalidConfigException(name, text, "must be a whole number");
    } catch (InvalidPathException e) {
      throw new InvalidConfigException(name, text, "is not a valid path");
    }
  }

  private static boolean flag(String name, String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes", "1" -> true;
      case "false", "off", "no", "0" -> false;
      default -> throw new InvalidConfigException(name, text, "must be true or false");
    };
  }

  private static Path path(String name, String text) {
    if (text.startsWith("~") || text.startsWith("file:") || text.startsWith("classpath:")) {
      throw new InvalidConfigException(name, text, "must be a plain path, without ~ or a scheme");
    }
    return Path.of(text);
  }
}
