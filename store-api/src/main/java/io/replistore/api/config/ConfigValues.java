package io.replistore.api.config;

import io.replistore.api.Bytes;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The values of a configuration as they were at one revision. The name of a value is its key
 * without the prefix of the configuration. Immutable.
 *
 * <p>The values of {@link #text}, {@link #integer}, {@link #number}, {@link #flag} and {@link
 * #duration} are stored as text in UTF-8, so that any tool can read and write them. If a value
 * cannot be converted to the type that is asked for, these methods throw {@link
 * InvalidArgumentException} with its name; if the reader lets that exception through, the
 * configuration is invalid.
 *
 * <p>A value that cannot be parsed with its trailing LF or CRLF, as {@code echo} writes it, is
 * parsed without it. So is one that yields a {@code Boolean}, because {@link Boolean#parseBoolean}
 * rejects nothing. Text and the input of a codec are never changed.
 */
public interface ConfigValues {
  /** The names of all values, in the order of their UTF-8 encodings. */
  Set<String> names();

  /** The bytes of a value; empty if there is none. */
  Optional<Bytes> find(String name);

  /** The value decoded by {@code codec}; {@code otherwise} if there is none. */
  default <V> V get(String name, Codec<V> codec, V otherwise) {
    Optional<Bytes> found = find(name);
    if (found.isEmpty()) {
      return otherwise;
    }
    try {
      return codec.decode(found.get());
    } catch (RuntimeException e) {
      throw new InvalidArgumentException(name, found.get().toString(), "cannot be decoded");
    }
  }

  /** The value parsed from text by {@code parser}; {@code otherwise} if there is none. */
  default <V> V parse(String name, Function<? super String, ? extends V> parser, V otherwise) {
    Optional<Bytes> found = find(name);
    if (found.isEmpty()) {
      return otherwise;
    }
    try {
      return parseLine(Codec.utf8().decode(found.get()), parser);
    } catch (RuntimeException e) {
      throw new InvalidArgumentException(name, found.get().toString(), "cannot be read");
    }
  }

  private static <V> V parseLine(String text, Function<? super String, ? extends V> parser) {
    if (!text.endsWith("\n")) {
      return parser.apply(text);
    }
    String line = text.substring(0, text.length() - (text.endsWith("\r\n") ? 2 : 1));
    V value;
    try {
      value = parser.apply(text);
    } catch (RuntimeException e) {
      return parser.apply(line);
    }
    try {
      return value instanceof Boolean ? parser.apply(line) : value;
    } catch (RuntimeException e) {
      return value; // The parser requires the newline.
    }
  }

  /** The value as text; {@code otherwise} if there is none. */
  default String text(String name, String otherwise) {
    return parse(name, text -> text, otherwise);
  }

  /** The value parsed by {@link Integer#parseInt}; {@code otherwise} if there is none. */
  default int integer(String name, int otherwise) {
    return parse(name, Integer::valueOf, otherwise);
  }

  /** The value parsed by {@link Long#parseLong}; {@code otherwise} if there is none. */
  default long number(String name, long otherwise) {
    return parse(name, Long::valueOf, otherwise);
  }

  /**
   * The value, which must be exactly {@code true} or {@code false}; {@code otherwise} if absent.
   */
  default boolean flag(String name, boolean otherwise) {
    return parse(name, ConfigValues::parseFlag, otherwise);
  }

  private static boolean parseFlag(String text) {
    if (!text.equals("true") && !text.equals("false")) {
      throw new IllegalArgumentException(text);
    }
    return text.equals("true");
  }

  /**
   * The value parsed by {@link Duration#parse}, such as {@code PT1.5S}; {@code otherwise} if there
   * is none.
   */
  default Duration duration(String name, Duration otherwise) {
    return parse(name, Duration::parse, otherwise);
  }
}
