package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.KeyReader.Found;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A span of {@link RangeCache}: all keys between two bounds, possibly none, with their newest
 * versions. The content is immutable.
 */
final class CachedRange {
  private final KeyRange range;
  private final Bytes start;
  private final @Nullable Bytes end;
  private final Found[] keys;
  private final long bytes;

  /** Whether the span was read since its last eviction check. Stale reads are harmless. */
  private boolean used;

  /** Creates a span from the result of a scan, in ascending order. */
  CachedRange(KeyRange range, Collection<Found> keys) {
    this(range, keys.toArray(Found[]::new), true);
  }

  private CachedRange(KeyRange range, Found[] keys, boolean used) {
    this(range, keys, bytes(range, keys), used);
  }

  private CachedRange(KeyRange range, Found[] keys, long bytes, boolean used) {
    this.range = range;
    this.start = range.start();
    this.end = range.endExclusive();
    this.keys = keys;
    this.bytes = bytes;
    this.used = used;
  }

  private static long bytes(KeyRange range, Found[] keys) {
    Bytes end = range.endExclusive();
    long bytes = 2L * MemoryBudget.ENTRY_OVERHEAD_BYTES + range.start().length();
    for (Found found : keys) {
      bytes += bytes(found);
    }
    return bytes + (end == null ? 0 : end.length());
  }

  private static long bytes(Found found) {
    Bytes value = found.entry().value();
    return (long) MemoryBudget.ENTRY_OVERHEAD_BYTES
        + found.key().length()
        + (value == null ? 0 : value.length());
  }

  /** The approximate heap size. */
  long bytes() {
    return bytes;
  }

  KeyRange range() {
    return range;
  }

  Bytes start() {
    return start;
  }

  @Nullable Bytes end() {
    return end;
  }

  int size() {
    return keys.length;
  }

  Found get(int index) {
    return keys[index];
  }

  boolean isUsed() {
    return used;
  }

  void setUsed(boolean isUsed) {
    used = isUsed;
  }

  /** The position of the first key that is not below {@code bound}. */
  private int indexOf(@Nullable Bytes bound) {
    int low = 0;
    int high = keys.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Bounds.isBelow(keys[middle].key(), bound)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * A copy in which the covered {@code key} has the version {@code entry}; null deletes the key.
   */
  CachedRange with(Bytes key, @Nullable IndexEntry entry) {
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
    return new CachedRange(range, changed, bytes + difference, used);
  }

  /** This span after some changes of covered keys. */
  CachedRange after(List<KeyChange> newestFirst) {
    if (newestFirst.isEmpty()) {
      return this;
    }
    Map<Bytes, Found> changed = new TreeMap<>();
    for (Found found : keys) {
      changed.put(found.key(), found);
    }
    for (int i = newestFirst.size() - 1; i >= 0; i--) {
      Bytes key = newestFirst.get(i).key();
      IndexEntry entry = newestFirst.get(i).after();
      if (entry == null) {
        changed.remove(key);
      } else {
        changed.put(key, new Found(key, entry));
      }
    }
    return new CachedRange(range, changed.values());
  }

  CachedRange part(Bytes from, @Nullable Bytes to) {
    Found[] within = Arrays.copyOfRange(keys, indexOf(from), indexOf(to));
    return new CachedRange(Bounds.between(from, to), within, used);
  }

  /** Joins this span with {@code next}, which starts where this span ends. */
  CachedRange followedBy(CachedRange next) {
    Found[] both = Arrays.copyOf(keys, keys.length + next.keys.length);
    System.arraycopy(next.keys, 0, both, keys.length, next.keys.length);
    return new CachedRange(Bounds.between(start, next.end), both, used || next.used);
  }

  /** Iterates over the keys of this span that are in {@code wanted}. */
  Cursor cursor(KeyRange wanted, Direction direction) {
    if (!used) {
      used = true;
    }
    int from = indexOf(wanted.start());
    int to = indexOf(wanted.endExclusive());
    return direction == Direction.ASCENDING
        ? new Cursor(from, to, 1)
        : new Cursor(to - 1, from - 1, -1);
  }

  final class Cursor implements EntryCursor {
    private final int stop;
    private final int step;
    private int at;

    Cursor(int first, int stop, int step) {
      this.at = first;
      this.stop = stop;
      this.step = step;
    }

    @Override
    public boolean isValid() {
      return at != stop;
    }

    @Override
    public void next() {
      at += step;
    }

    @Override
    public Bytes key() {
      return keys[at].key();
    }

    @Override
    public IndexEntry entry() {
      return keys[at].entry();
    }

    @Override
    public void close() {}
  }
}
