package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.TypedText;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.util.Set;
import java.util.stream.Stream;

/** The type of a property's value, and its grammar with and without Spring. */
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

  private static final Log log = Slf4jLog.of(Format.class);

  /**
   * These name keys in the store. Without its quotes, an upgraded instance would join another
   * election than the others, or read another configuration.
   */
  private static final Set<String> VERBATIM =
      Set.of("replistore.elections", "replistore.config.prefix", "replistore.registration.service");

  public static boolean isVerbatim(String name) {
    return VERBATIM.contains(name);
  }

  /**
   * The text that the user meant; empty if the property counts as unset.
   *
   * @param place where it was written, to follow the name in a warning; may be empty
   */
  public String normalize(String name, String written, String place) {
    if (this == PATH && !SettingsReader.mayBePassword(name)) {
      return PathText.normalize(name, written.strip(), place);
    }
    String text = ValueFormats.unquote(written);
    if (!isVerbatim(name)) {
      ValueFormats.requireLiteral(name, SettingsReader.withoutCredentials(name, text));
      return text;
    }
    if (!text.equals(written)) {
      log.warn("{}{} has quotes, which are part of its value", name, place);
    } else if (ValueFormats.COMMENT.matcher(text).find()) {
      log.warn("{}{} has a comment, which is part of its value", name, place);
    }
    return written;
  }

  /** The value of a normalized text. */
  public Object parse(String name, String text) {
    return switch (this) {
      case TEXT, SPRING -> text;
      case LIST ->
          Stream.of(text.split(","))
              .map(ValueFormats::unquote)
              .filter(item -> !item.isEmpty())
              .toList();
      case FLAG -> flag(name, text);
      case INT, LONG -> number(name, text);
      case SIZE -> ValueFormats.size(name, text);
      case DURATION -> ValueFormats.duration(name, text);
      case PATH -> PathText.parse(name, text);
    };
  }

  private static boolean flag(String name, String text) {
    try {
      return TypedText.flag(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(name, text, "must be true or false");
    }
  }

  private Number number(String name, String text) {
    try {
      long number = TypedText.number(text.replaceAll("\\p{javaWhitespace}", ""));
      if (this == INT) {
        return Math.toIntExact(number);
      }
      return number;
    } catch (NumberFormatException | ArithmeticException e) {
      throw new InvalidConfigException(name, text, "must be a whole number");
    }
  }
}
