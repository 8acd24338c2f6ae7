package io.replistore.raft.fault;

import io.replistore.api.Bytes;
import java.util.Arrays;

/**
 * Clients write only short values. Some are padded with zeros to slightly more than one log chunk.
 * The choice depends only on the value, so equal values stay equal.
 */
final class LongValues {
  /** One in this many values is padded. */
  private static final int SHARE = 50;

  private static final int CHUNK_BYTES = 32 * 1024;

  private LongValues() {}

  static Bytes stored(Bytes value) {
    int chance = value.hashCode() & Integer.MAX_VALUE;
    return chance % SHARE == 0 && value.length() < CHUNK_BYTES
        ? Bytes.of(Arrays.copyOf(value.toByteArray(), CHUNK_BYTES + chance / SHARE % 32))
        : value;
  }

  /** The inverse of {@link #stored}. */
  static Bytes written(Bytes stored) {
    int length = stored.length();
    if (length < CHUNK_BYTES) {
      return stored;
    }
    while (length > 0 && stored.at(length - 1) == 0) {
      length--;
    }
    return stored.slice(0, length);
  }
}
