package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * A sparse index of a backup. Each mark holds the first key of a block and the block's offset.
 * Whatever the backup's size, there are at most 4096 marks with at most 64 key bytes each: when the
 * limit is reached, every second mark is dropped.
 *
 * <pre>
 * for each mark: offset(8) length key
 * </pre>
 */
public final class BlockIndex {
  private static final int COUNT_MAX = 4096;
  private static final int KEY_BYTES_MAX = 64;

  private final List<Mark> marks = new ArrayList<>();

  /** The number of blocks per mark. */
  private int every = 1;

  private int blocks;

  private record Mark(Bytes key, long offset) {
    /** Whether the block is certain to start below {@code wanted}. */
    boolean isBelow(Bytes wanted) {
      boolean isPart = key.length() == KEY_BYTES_MAX && wanted.startsWith(key);
      return key.compareTo(wanted) < 0 && !isPart;
    }
  }

  /** A block that begins with {@code key} is about to be written at {@code offset}. */
  void add(Bytes key, long offset) {
    if (blocks++ % every != 0) {
      return;
    }
    marks.add(new Mark(key.slice(0, Math.min(key.length(), KEY_BYTES_MAX)), offset));
    if (marks.size() == COUNT_MAX) {
      for (int i = COUNT_MAX - 1; i > 0; i -= 2) {
        marks.remove(i);
      }
      every *= 2;
    }
  }

  /** The offset from which to scan for {@code key}, or -1 for the start of the backup. */
  public long before(Bytes key) {
    int low = 0;
    int high = marks.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (marks.get(middle).isBelow(key)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == 0 ? -1 : marks.get(low - 1).offset();
  }

  void writeTo(ByteWriter out) {
    for (Mark mark : marks) {
      out.putLong(mark.offset());
      out.putBytes(mark.key(), 0);
    }
  }

  static BlockIndex read(ByteReader in) {
    BlockIndex read = new BlockIndex();
    while (in.hasMore()) {
      long offset = in.getLong();
      read.marks.add(new Mark(in.getBytes(Bytes.empty(), 0), offset));
    }
    return read;
  }
}
