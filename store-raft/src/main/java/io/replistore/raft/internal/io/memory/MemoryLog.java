package io.replistore.raft.internal.io.memory;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The encoded entries of a log. They stay when the node is closed. One thread writes, any number of
 * threads read.
 */
final class MemoryLog {
  private final ConcurrentSkipListMap<Long, Stored> entries = new ConcurrentSkipListMap<>();

  /** The index before which entries were removed; 0 if none were. */
  private volatile long truncatedAt;

  /** The last entry that survives a crash. */
  private volatile long syncedIndex;

  /** An entry, whose bytes must not be modified, and whether it contains a Raft configuration. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Stored(byte[] bytes, boolean isConfiguration) {}

  @Nullable Stored get(long index) {
    return index < truncatedAt ? null : entries.get(index);
  }

  /** All entries in order, provided that there is no concurrent write. */
  Iterable<Stored> all() {
    return entries.values();
  }

  long firstIndex() {
    Map.Entry<Long, Stored> first = entries.firstEntry();
    return truncatedAt > 0 || first == null ? Math.max(1, truncatedAt) : first.getKey();
  }

  /** The index of the last entry, 0 without one. */
  long lastIndex() {
    Map.Entry<Long, Stored> last = entries.lastEntry();
    return last == null ? 0 : last.getKey();
  }

  void append(NavigableMap<Long, Stored> more, boolean sync) {
    entries.putAll(more);
    if (sync) {
      syncedIndex = lastIndex();
    }
  }

  /** Removes the entries before {@code index}. */
  void truncateBefore(long index) {
    truncatedAt = index;
    entries.headMap(index, false).clear();
  }

  /** Removes the entries after {@code index}; a crash does not restore them. */
  void truncateAfter(long index) {
    entries.tailMap(index, false).clear();
    syncedIndex = Math.min(syncedIndex, index);
  }

  /** Removes everything. */
  void clear() {
    entries.clear();
    truncatedAt = 0;
    syncedIndex = 0;
  }

  /** Simulates a crash: drops all entries that were not synced. Called when the node has ended. */
  void loseUnsynced() {
    truncateAfter(syncedIndex);
  }
}
