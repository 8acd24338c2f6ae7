package io.replistore.api;

/**
 * Zero-copy access to the array inside {@link Bytes}, for code that moves bytes between the store
 * and a codec.
 *
 * <p>{@link Bytes} is immutable, and the store relies on that. Writing to an array that was
 * obtained or wrapped here corrupts the bytes for all code that shares them.
 *
 * <pre>{@code
 * Bytes value = UnsafeBytes.wrap(encoder.toByteArray()); // the array is not used again
 * }</pre>
 */
public final class UnsafeBytes {
  private UnsafeBytes() {}

  /** Wraps {@code array} without copying it; the caller must not modify the array afterwards. */
  public static Bytes wrap(byte[] array) {
    return array.length == 0 ? Bytes.empty() : new Bytes(array);
  }

  /** Returns the backing array of {@code bytes}; the caller must not modify it. */
  public static byte[] array(Bytes bytes) {
    return bytes.array;
  }
}
