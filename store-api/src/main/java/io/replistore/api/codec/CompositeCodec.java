package io.replistore.api.codec;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.ApplicationFailures;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of {@link Codec#composite}. It keeps the order because the terminator '#' sorts
 * below the escape '%', and that below every character that is not escaped.
 */
final class CompositeCodec<R extends Record> implements Codec<R> {
  private static final Pattern RESERVED = Pattern.compile("[\\x00-%]");
  private static final Pattern ESCAPE = Pattern.compile("%([0-9A-F]{2})");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final int DIGITS = 19;
  private static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.of(
          String.class, CompositeCodec::unescape,
          UUID.class, UUID::fromString,
          long.class, CompositeCodec::parseNumber,
          int.class, text -> Math.toIntExact(parseNumber(text)));

  private final List<Part> parts;
  private final Constructor<R> constructor;

  CompositeCodec(Class<R> type) {
    parts = Stream.of(type.getRecordComponents()).map(Part::of).toList();
    try {
      constructor =
          type.getDeclaredConstructor(parts.stream().map(Part::type).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw failure(e);
    }
    constructor.setAccessible(true);
  }

  @Override
  public Bytes encode(R key) {
    Objects.requireNonNull(key, "key");
    StringBuilder text = new StringBuilder();
    try {
      for (Part part : parts) {
        text.append(part.format(part.accessor().invoke(key)));
      }
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
    return Bytes.utf8(text.toString());
  }

  @Override
  public Bytes encodeLeading(List<?> leading) {
    if (leading.size() > parts.size()) {
      throw new InvalidArgumentException(
          "leading parts", leading.toString(), "must be at most " + parts.size());
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < leading.size(); i++) {
      text.append(parts.get(i).format(leading.get(i)));
    }
    return Bytes.utf8(text.toString());
  }

  @Override
  public R decode(Bytes bytes) {
    String[] texts = bytes.utf8().split("#", -1);
    if (texts.length == parts.size() + 1) {
      List<Object> values = new ArrayList<>();
      parts.forEach(part -> values.add(part.parser().apply(texts[values.size()])));
      try {
        R key = constructor.newInstance(values.toArray());
        // The parsers are lenient, and two stored keys must not decode to the same record.
        if (encode(key).equals(bytes)) {
          return key;
        }
      } catch (ReflectiveOperationException e) {
        throw failure(e);
      }
    }
    throw new InvalidArgumentException(
        "bytes", bytes.toString(), "must be the encoding of a " + constructor.getName());
  }

  private static RuntimeException failure(ReflectiveOperationException e) {
    return ApplicationFailures.unchecked(
        e instanceof InvocationTargetException thrown ? thrown.getTargetException() : e);
  }

  private static String escape(String text) {
    return RESERVED
        .matcher(text)
        .replaceAll(c -> "%" + HEX.toHexDigits((byte) c.group().charAt(0)));
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            c -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(c.group(1)))));
  }

  private static String formatNumber(long number) {
    String digits = Long.toString(number & Long.MAX_VALUE);
    return (number < 0 ? "-" : "") + "0".repeat(DIGITS - digits.length()) + digits;
  }

  private static long parseNumber(String text) {
    return text.startsWith("-")
        ? Long.parseLong(text.substring(1)) | Long.MIN_VALUE
        : Long.parseLong(text);
  }

  /** One component of the record. */
  private record Part(
      String name, Class<?> type, Method accessor, Function<String, Object> parser) {
    static Part of(RecordComponent component) {
      String name = component.getDeclaringRecord().getSimpleName() + "." + component.getName();
      Class<?> type = component.getType();
      Function<String, Object> parser = PARSERS.get(type);
      if (parser == null) {
        throw new InvalidArgumentException(
            name, type.getName(), "must have the type String, long, int or UUID");
      }
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      return new Part(name, type, accessor, parser);
    }

    String format(@Nullable Object value) {
      if (type.isPrimitive() && (value instanceof Long || value instanceof Integer)) {
        return formatNumber(((Number) value).longValue()) + "#";
      }
      if (value != null && type.isInstance(value)) {
        return escape(value.toString()) + "#";
      }
      throw new InvalidArgumentException(
          name,
          value == null ? "null" : value.getClass().getName(),
          "must have the type " + type.getSimpleName());
    }
  }
}
