package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;

/**
 * Options for a {@link Sequence}.
 *
 * <pre>{@code
 * store.coordination().sequence("orders", o -> o.blockSize(1_000));
 * }</pre>
 *
 * @param blockSize how many numbers are reserved at a time, which is also how many can be lost when
 *     a process ends; 1 to {@link #BLOCK_SIZE_MAX}, by default 100
 */
public record SequenceOptions(int blockSize) {
  /** The maximum block size. */
  public static final int BLOCK_SIZE_MAX = 1_000_000;

  /** Reserves 100 numbers at a time. */
  public static final SequenceOptions DEFAULT = new SequenceOptions(100);

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code blockSize} is not within its bounds
   */
  public SequenceOptions {
    if (blockSize < 1 || blockSize > BLOCK_SIZE_MAX) {
      throw new InvalidArgumentException(
          "blockSize", Integer.toString(blockSize), "must be from 1 to 1,000,000");
    }
  }

  /**
   * Reserves {@code numbers} numbers at a time.
   *
   * @throws InvalidArgumentException if {@code numbers} is not within its bounds
   */
  public SequenceOptions blockSize(int numbers) {
    return new SequenceOptions(numbers);
  }
}
