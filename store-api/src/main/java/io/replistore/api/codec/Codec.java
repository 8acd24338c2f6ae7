package io.replistore.api.codec;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Converts values of an application's type to bytes and back.
 *
 * <p>For every value that can be encoded, {@code decode(encode(value))} must equal {@code value},
 * and equal values must have equal bytes. {@link #decode} must throw for all bytes that {@link
 * #encode} does not produce. Both methods are called by many threads at once, must not block, and
 * must not call the store.
 *
 * <pre>{@code
 * Codec<LocalDate> days = Codec.int64().as(LocalDate::toEpochDay, LocalDate::ofEpochDay);
 * Codec<UUID> ids = Codec.utf8().as(UUID::toString, UUID::fromString);
 * }</pre>
 *
 * @param <T> the type of the values
 */
public interface Codec<T> {
  /**
   * Encodes {@code value}.
   *
   * @throws RuntimeException if {@code value} cannot be encoded, for example {@link
   *     InvalidArgumentException}. The store call that needed the bytes throws the same exception,
   *     and has changed nothing
   */
  Bytes encode(T value);

  /**
   * Decodes {@code bytes}.
   *
   * @throws RuntimeException if {@link #encode} does not produce such bytes. The call of the store
   *     that needed the value reports this as {@link io.replistore.api.error.UndecodableException},
   *     and an undeclared checked exception too
   */
  T decode(Bytes bytes);

  /**
   * Returns the bytes with which exactly those keys begin whose first parts are {@code leading}.
   * {@link io.replistore.api.keyspace.KeyQuery#startingWith} calls this method.
   *
   * @throws InvalidArgumentException if the keys have no such parts; by default always
   */
  default Bytes encodeLeading(List<?> leading) {
    throw new InvalidArgumentException(
        "leading parts", leading.toString(), "need a key codec from Codec.composite");
  }

  /** Returns the identity codec for {@link Bytes}. */
  static Codec<Bytes> bytes() {
    return BuiltInCodecs.BYTES;
  }

  /**
   * Returns a codec for text in UTF-8. Malformed bytes, and text with an unpaired surrogate, throw
   * {@link InvalidArgumentException}. Encoded texts are ordered by code point, which is the order
   * of {@link String#compareTo} for all texts without surrogates.
   */
  static Codec<String> utf8() {
    return BuiltInCodecs.TEXT;
  }

  /**
   * Returns an order-preserving codec for numbers. A number is encoded as eight big-endian bytes
   * with the sign bit inverted, so that the encodings sort like the numbers. Bytes of any other
   * length throw {@link InvalidArgumentException}.
   */
  static Codec<Long> int64() {
    return BuiltInCodecs.NUMBER;
  }

  /**
   * Returns a codec for keys of several parts, which are the components of a record. The keys sort
   * by their first part, then by their second, and so on, and {@link
   * io.replistore.api.keyspace.KeyQuery#startingWith} selects them by their leading parts.
   *
   * <p><b>Encoding.</b> A key is UTF-8 text: each part in the order of declaration, followed by
   * {@code #}. So {@code new OrderId("Ann Lee", 7)} is {@code Ann%20Lee#0000000000000000007#}. This
   * encoding is the same in all releases. The parts have these types, and must not be null:
   *
   * <ul>
   *   <li>{@code String}: the text, in which each character up to U+0025 is replaced by {@code %}
   *       and two uppercase hexadecimal digits. These are the ASCII control characters except DEL,
   *       the space, and {@code !"#$%}. Texts sort by code point, and may be empty.
   *   <li>{@code long} and {@code int}: 19 decimal digits with leading zeros; for a negative number
   *       n, {@code -} and the 19 digits of n + 2<sup>63</sup>. Numbers sort numerically.
   *   <li>{@code UUID}: its {@link java.util.UUID#toString text}, by which it also sorts.
   * </ul>
   *
   * <p>Names are not stored. You can rename a component, or change an {@code int} to a {@code
   * long}; to add, remove or reorder components, copy the entries to a new key space. In a named
   * module, open the record's package to {@code io.replistore.api}.
   *
   * @throws InvalidArgumentException if a component has another type
   */
  static <R extends Record> Codec<R> composite(Class<R> type) {
    return new CompositeCodec<>(type);
  }

  /** Returns a codec made of two functions, which must fulfil the contract of this interface. */
  static <T> Codec<T> of(
      Function<? super T, Bytes> encode, Function<? super Bytes, ? extends T> decode) {
    return new BuiltInCodecs.OfFunctions<>(encode, decode);
  }

  /**
   * Returns a codec for another type, whose values are first converted to the type of this codec.
   *
   * @param there converts a value of the other type to one of this codec
   * @param back converts it back, and throws for values that {@code there} does not produce
   */
  default <U> Codec<U> as(
      Function<? super U, ? extends T> there, Function<? super T, ? extends U> back) {
    Objects.requireNonNull(there, "there");
    Objects.requireNonNull(back, "back");
    return new BuiltInCodecs.OfFunctions<>(
        value -> encode(there.apply(value)), bytes -> back.apply(decode(bytes)));
  }
}
