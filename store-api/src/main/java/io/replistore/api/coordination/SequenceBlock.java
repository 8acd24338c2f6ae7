package io.replistore.api.coordination;

import java.util.stream.LongStream;

/**
 * A block of consecutive numbers reserved from a {@link Sequence}.
 *
 * @param first the lowest number, inclusive
 * @param last the highest number, inclusive
 */
public record SequenceBlock(long first, long last) {
  /** The size of the block. */
  public long size() {
    return last - first + 1;
  }

  /** The numbers, ascending. */
  public LongStream stream() {
    return LongStream.rangeClosed(first, last);
  }
}
