package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import io.replistore.api.internal.TypedText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The type of a property's value, and its grammar with and without Spring.
 *
 * @param <T> the type of the parsed value
 */
public final class Format<T> {
  public static final Format<String> TEXT = new Format<>(String.class, (_, text) -> text);
  public static final Format<List<String>> LIST =
      new Format<>(List.class, (_, text) -> items(text));
  public static final Format<Boolean> FLAG = new Format<>(Boolean.class, Format::flag);
  public static final Format<Integer> INT =
      new Format<>(Integer.class, (name, text) -> number(name, text, Math::toIntExact));
  public static final Format<Long> LONG =
      new Format<>(Long.class, (name, text) -> number(name, text, Long::valueOf));
  public static final Format<Long> SIZE = new Format<>(Long.class, ValueFormats::size);
  public static final Format<Duration> TIMEOUT =
      new Format<>(Duration.class, ValueFormats::timeout);

  /** A duration that people think of in minutes or hours. */
  public static final Format<Duration> PERIOD = new Format<>(Duration.class, ValueFormats::period);

  /** A file that is only read, so under Spring it may be on the class path. */
  public static final Format<Path> FILE = new Format<>(Path.class, PathText::parse);

  public static final Format<Path> DIRECTORY = new Format<>(Path.class, PathText::parse);

  private final Class<?> type;
  private final BiFunction<String, String, T> parser;

  Format(Class<?> type, BiFunction<String, String, T> parser) {
    this.type = type;
    this.parser = parser;
  }

  /** The name of a constant, regardless of case and separators. */
  static <E extends Enum<E>> Format<E> constant(Class<E> type) {
    return new Format<>(
        type,
        (name, text) ->
            Stream.of(type.getEnumConstants())
                .filter(one -> Names.distance(one.name(), text) == 0)
                .findFirst()
                .orElseThrow(
                    () -> new InvalidConfigException(name, text, "must be " + oneOf(type))));
  }

  /** The constants of an enum, to follow "must be". */
  public static String oneOf(Class<?> type) {
    return "one of " + List.of(type.getEnumConstants()).toString().toLowerCase(Locale.ROOT);
  }

  /** The type that the text resembles, by which an IDE checks and completes it. */
  public Class<?> type() {
    return type;
  }

  /** The value of a text without quotes. {@code name} is for messages. */
  public T parse(String name, String text) {
    return parser.apply(name, text);
  }

  private static List<String> items(String text) {
    return Stream.of(text.split(","))
        .map(ValueFormats::unquote)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  private static boolean flag(String name, String text) {
    try {
      return TypedText.flag(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(name, text, "must be true or false");
    }
  }

  private static <N> N number(String name, String text, Function<Long, N> narrowing) {
    try {
      return narrowing.apply(TypedText.number(text.replaceAll("\\p{javaWhitespace}", "")));
    } catch (NumberFormatException | ArithmeticException e) {
      throw new InvalidConfigException(name, text, "must be a whole number");
    }
  }
}
