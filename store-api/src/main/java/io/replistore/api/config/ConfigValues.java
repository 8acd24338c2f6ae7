package io.replistore.api.config;

import io.replistore.api.Bytes;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.api.internal.TypedText;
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
 * configuration is invalid. The message masks the value, which may be a secret; {@link
 * InvalidArgumentException#actual} returns it.
 *
 * <p>Numbers, flags and durations are read in any letter case, and without the white space around
 * them. Text and the input of a codec are never changed.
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
    } catch (Throwable e) {
      throw invalid(name, found.get(), "cannot be decoded", e);
    }
  }

  /**
   * The value parsed from text by {@code parser}; {@code otherwise} if there is none. If the parser
   * throws, it is called again without the white space around the value, such as the newline that
   * {@code echo} adds. So is a parser that returns a {@code Boolean}, because {@link
   * Boolean#parseBoolean} rejects nothing.
   */
  default <V> V parse(String name, Function<? super String, ? extends V> parser, V otherwise) {
    Optional<Bytes> found = find(name);
    if (found.isEmpty()) {
      return otherwise;
    }
    try {
      return TypedText.parse(Codec.utf8().decode(found.get()), parser);
    } catch (Throwable e) {
      throw invalid(name, found.get(), "cannot be read", e);
    }
  }

  /** Omits the cause, because a parser's exception quotes the value. */
  private static InvalidArgumentException invalid(
      String name, Bytes value, String requirement, Throwable cause) {
    ApplicationFailures.caught(cause);
    return InvalidArgumentException.ofSecret(name, value.toString(), requirement);
  }

  private <V> V parseAs(String form, String name, Function<String, V> parser, V otherwise) {
    try {
      return parse(name, parser, otherwise);
    } catch (InvalidArgumentException e) {
      throw InvalidArgumentException.ofSecret(name, e.actual(), "cannot be read as " + form);
    }
  }

  /** The value as text; {@code otherwise} if there is none. */
  default String text(String name, String otherwise) {
    return parseAs("UTF-8 text", name, text -> text, otherwise);
  }

  /**
   * The value as a whole number, such as {@code 200} or {@code 0xFF}; {@code otherwise} if there is
   * none.
   */
  default int integer(String name, int otherwise) {
    return parseAs(
        "a 32-bit integer, such as 200",
        name,
        text -> Math.toIntExact(TypedText.number(text)),
        otherwise);
  }

  /** As {@link #integer}, in the range of a {@code long}. */
  default long number(String name, long otherwise) {
    return parseAs("a 64-bit integer, such as 200", name, TypedText::number, otherwise);
  }

  /**
   * The value as {@code true} or {@code false}, {@code on} or {@code off}, {@code yes} or {@code
   * no}, or {@code 1} or {@code 0}; {@code otherwise} if there is none.
   */
  default boolean flag(String name, boolean otherwise) {
    return parseAs("a flag, such as true or false", name, TypedText::flag, otherwise);
  }

  /**
   * The value as a duration, such as {@code 30s} or {@code PT1.5S}; {@code otherwise} if there is
   * none. The units are {@code ns}, {@code us}, {@code ms}, {@code s}, {@code m}, {@code h} and
   * {@code d}. Every number except 0 needs a unit, because {@code 30} could mean any of them.
   */
  default Duration duration(String name, Duration otherwise) {
    return parseAs(
        "a duration, such as 500ms, 30s, 5m, 2h, 1d or PT1.5S",
        name,
        TypedText::duration,
        otherwise);
  }
}
