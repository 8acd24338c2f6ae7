package io.replistore.api.view;

import io.replistore.api.error.InvalidArgumentException;

/**
 * The limits of a view. While the range exceeds one of them, reads of the view throw {@link
 * io.replistore.api.error.LimitExceededException}, because showing only a part of its range would
 * be misleading. So do those of a view that would take more than half of the heap, unless {@code
 * bytesMax} was set. The view recovers by itself when the range has shrunk.
 *
 * <pre>{@code
 * store.watch().view(range, o -> o.entriesMax(10_000));
 * }</pre>
 *
 * @param entriesMax the maximum number of keys; positive, by default 1,000,000
 * @param bytesMax the maximum total size of keys and values, in bytes; positive, by default 256
 *     MiB. In addition, each entry takes about 250 bytes on the heap, which are not counted
 */
public record ViewOptions(long entriesMax, long bytesMax) {
  /** By default, a view holds at most 1,000,000 entries and 256 MiB. */
  public static final ViewOptions DEFAULT = new ViewOptions(1_000_000, 256L << 20);

  /**
   * Validates the limits.
   *
   * @throws InvalidArgumentException if a limit is not positive
   */
  public ViewOptions {
    requirePositive("entriesMax", entriesMax);
    requirePositive("bytesMax", bytesMax);
  }

  private static void requirePositive(String name, long value) {
    if (value < 1) {
      throw new InvalidArgumentException(name, Long.toString(value), "must be at least 1");
    }
  }

  /**
   * Allows at most {@code entries} keys.
   *
   * @throws InvalidArgumentException if {@code entries} is not positive
   */
  public ViewOptions entriesMax(long entries) {
    return new ViewOptions(entries, bytesMax);
  }

  /**
   * Allows at most {@code bytes} bytes of keys and values.
   *
   * @throws InvalidArgumentException if {@code bytes} is not positive
   */
  public ViewOptions bytesMax(long bytes) {
    return new ViewOptions(entriesMax, bytes);
  }
}
