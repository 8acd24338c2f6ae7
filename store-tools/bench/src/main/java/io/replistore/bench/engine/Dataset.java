package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/** The keys and values that all benchmarks share: 100,000 keys of 32 bytes, values of 256. */
public final class Dataset {
  static final int KEYS = 100_000;
  static final int VALUE_BYTES = 256;
  private static final int KEY_BYTES = 32;
  private static final byte[] PREFIX = "/bench/engine/key/".getBytes(StandardCharsets.US_ASCII);

  private Dataset() {}

  /** The key of that number; their order is that of the numbers. */
  public static byte[] keyBytes(int number) {
    byte[] key = Arrays.copyOf(PREFIX, KEY_BYTES);
    for (int i = KEY_BYTES - 1, rest = number; i >= PREFIX.length; i--, rest /= 10) {
      key[i] = (byte) ('0' + rest % 10);
    }
    return key;
  }

  static Bytes key(int number) {
    return Bytes.of(keyBytes(number));
  }

  static Bytes[] keys(int count) {
    Bytes[] keys = new Bytes[count];
    for (int i = 0; i < count; i++) {
      keys[i] = key(i);
    }
    return keys;
  }

  /** A value that does not compress well. */
  static byte[] valueBytes(long seed) {
    return valueBytes(seed, VALUE_BYTES);
  }

  /** A value of that length that does not compress well. */
  public static byte[] valueBytes(long seed, int length) {
    byte[] value = new byte[length];
    new Random(seed).nextBytes(value);
    return value;
  }

  static Bytes value(long seed) {
    return Bytes.of(valueBytes(seed));
  }
}
