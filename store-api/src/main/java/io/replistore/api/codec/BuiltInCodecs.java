package io.replistore.api.codec;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;

/** The codecs that come with the library. */
final class BuiltInCodecs {
  static final Codec<Bytes> BYTES = of(bytes -> bytes, bytes -> bytes);
  static final Codec<String> TEXT = of(Bytes::utf8, BuiltInCodecs::decodeText);
  static final Codec<Long> NUMBER = of(BuiltInCodecs::encodeNumber, BuiltInCodecs::decodeNumber);

  private BuiltInCodecs() {}

  private static <T> Codec<T> of(Function<T, Bytes> encode, Function<Bytes, T> decode) {
    return new OfFunctions<>(encode, decode);
  }

  // A new decoder reports malformed input; String would silently replace it.
  private static String decodeText(Bytes bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes.asReadOnlyBuffer()).toString();
    } catch (CharacterCodingException e) {
      throw new InvalidArgumentException("bytes", bytes.toString(), "must be UTF-8");
    }
  }

  private static Bytes encodeNumber(long number) {
    return Bytes.copyOf(ByteBuffer.allocate(Long.BYTES).putLong(number ^ Long.MIN_VALUE).flip());
  }

  private static long decodeNumber(Bytes bytes) {
    if (bytes.length() != Long.BYTES) {
      throw new InvalidArgumentException(
          "length", Integer.toString(bytes.length()), "must be " + Long.BYTES);
    }
    return bytes.asReadOnlyBuffer().getLong() ^ Long.MIN_VALUE;
  }

  /** A codec backed by two functions. */
  record OfFunctions<T>(Function<? super T, Bytes> there, Function<? super Bytes, ? extends T> back)
      implements Codec<T> {
    OfFunctions {
      Objects.requireNonNull(there, "encode");
      Objects.requireNonNull(back, "decode");
    }

    @Override
    public Bytes encode(T value) {
      return there.apply(Objects.requireNonNull(value, "value"));
    }

    @Override
    public T decode(Bytes bytes) {
      return back.apply(Objects.requireNonNull(bytes, "bytes"));
    }
  }
}
