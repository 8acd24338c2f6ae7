package io.replistore.core.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.core.codec.IndexEntry;
import io.replistore.core.memory.MemoryBudget;
import io.replistore.core.mvcc.read.KeyReader.Found;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@link RangeCache}: all keys between two bounds, with their newest versions. The
 * content is immutable.
 */
final class CachedRange {
  private final Bytes start;
  private final @Nullable Bytes end;
  private final Found[] keys;
  private final long since;
  private final long bytes;

  /**
   * Whether the span was read since its last update or eviction check. Stale reads of this flag are
   * harmless.
   */
  private boolean used = true;

  /**
   * Creates a span from the result of a scan.
   *
   * @param end the exclusive end; null if unbounded
   * @param since the first revision at which the span is valid
   */
  CachedRange(Bytes start, @Nullable Bytes end, List<Found> keys, long since) {
    this(
        start,
        end,
        keys.toArray(Found[]::new),
        since,
        MemoryBudget.ENTRY_OVERHEAD_BYTES
            + start.length()
            + keys.stream().mapToLong(CachedRange::bytes).sum());
  }

  private CachedRange(Bytes start, @Nullable Bytes end, Found[] keys, long since, long bytes) {
    this.start = start;
    this.end = end;
    this.keys = keys;
    this.since = since;
    this.bytes = bytes;
  }

  private static long bytes(Found found) {
    Bytes value = found.entry().value();
    return (long) MemoryBudget.ENTRY_OVERHEAD_BYTES
        + found.key().length()
        + (value == null ? 0 : value.length());
  }

  Bytes start() {
    return start;
  }

  @Nullable Bytes end() {
    return end;
  }

  long since() {
    return since;
  }

  int size() {
    return keys.length;
  }

  Found get(int index) {
    return keys[index];
  }

  /** The approximate heap size. */
  long bytes() {
    return bytes;
  }

  boolean isUsed() {
    return used;
  }

  void setUsed(boolean isUsed) {
    used = isUsed;
  }

  /** Whether the span covers {@code key}, which must not be below its start. */
  boolean reaches(Bytes key) {
    return end == null || key.compareTo(end) < 0;
  }

  /** The position of the first key that is not below {@code key}. */
  int indexOf(Bytes key) {
    int low = 0;
    int high = keys.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (keys[middle].key().compareTo(key) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** A copy in which the covered {@code key} has the version {@code entry}; null deletes it. */
  CachedRange with(Bytes key, @Nullable IndexEntry entry, long revision) {
    int at = indexOf(key);
    boolean isThere = at < keys.length && keys[at].key().equals(key);
    int rest = isThere ? at + 1 : at;
    int to = entry == null ? at : at + 1;
    Found[] changed = new Found[to + keys.length - rest];
    System.arraycopy(keys, 0, changed, 0, at);
    System.arraycopy(keys, rest, changed, to, keys.length - rest);
    long difference = isThere ? -bytes(keys[at]) : 0;
    if (entry != null) {
      changed[at] = new Found(key, entry);
      difference += bytes(changed[at]);
    }
    CachedRange after = new CachedRange(start, end, changed, revision, bytes + difference);
    after.setUsed(false);
    return after;
  }
}
