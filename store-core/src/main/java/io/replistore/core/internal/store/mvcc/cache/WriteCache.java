package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded cache of what a write needs to know about a key: the metadata of its newest
 * version, or that the key does not exist. The cache covers recently changed or looked-up keys and
 * holds no values. Confined to the apply thread.
 *
 * <p>Negative entries are as valuable as positive entries: creating a key looks the key up several
 * times, locks and queues reuse the same keys, and a miss in RocksDB is slower than a hit.
 *
 * <p>The cache is 4-way set-associative; a full set evicts the least recently changed key. Versions
 * are stored as longs, because references from old to young objects are expensive for the garbage
 * collector. Updating a cached key creates no such reference.
 */
public final class WriteCache {
  private static final int SLOTS_OF_SET = 4;

  /** The number of longs per version; see {@link #write}. */
  private static final int FIELDS = 5;

  /** Puts since the creation; 0 if the key does not exist. */
  private static final int VERSION_FIELD = 2;

  private static final int SLOT_BYTES = FIELDS * Long.BYTES + 2 * Integer.BYTES;

  /** The heap overhead per key. */
  private static final int KEY_OVERHEAD_BYTES = 40;

  private static final int SETS_MIN = 64;

  private final long bytesMax;
  private @Nullable Bytes[] keys = {};
  private int[] hashes = {};
  private long[] versions = {};
  private int count;
  private long keyBytes;

  /** The next slot to evict when the cache is over its size limit. */
  private int hand;

  public WriteCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * The newest version of {@code key} without its value, empty if the key does not exist, and null
   * if neither is known.
   */
  @SuppressWarnings("NullableOptional") // Null means unknown, empty means that there is none.
  public @Nullable Optional<IndexEntry> get(Bytes key) {
    int slot = find(key);
    return slot < 0 ? null : read(slot);
  }

  /** Remembers {@code entry}, the newest version of {@code key}. */
  public void put(Bytes key, IndexEntry entry) {
    int slot = slotFor(key);
    if (slot >= 0) {
      write(slot, entry);
      evict();
    }
  }

  /** Remembers that {@code key} does not exist at {@code revision}, the newest revision. */
  public void putAbsent(Bytes key, long revision) {
    int slot = slotFor(key);
    if (slot >= 0) {
      versions[slot * FIELDS] = revision;
      versions[slot * FIELDS + VERSION_FIELD] = 0;
      evict();
    }
  }

  /** The slot of {@code key}, allocated if necessary; negative if there is no space. */
  private int slotFor(Bytes key) {
    int slot = find(key);
    if (slot < 0) {
      growIfNeeded();
      slot = keys.length == 0 ? -1 : take(key);
    }
    return slot;
  }

  /** Allocates a slot for {@code key}, which has none. */
  private int take(Bytes key) {
    int slot = slotToReplace(key);
    empty(slot);
    fill(slot, key);
    return slot;
  }

  private void evict() {
    while (keyBytes + (long) keys.length * SLOT_BYTES > bytesMax) {
      empty(hand);
      hand = (hand + 1) % keys.length;
    }
  }

  public void remove(Bytes key) {
    int slot = find(key);
    if (slot >= 0) {
      empty(slot);
    }
  }

  public void clear() {
    for (int slot = 0; slot < keys.length; slot++) {
      empty(slot);
    }
  }

  /** The slot of {@code key}; negative if the key has none. */
  private int find(Bytes key) {
    if (keys.length == 0) {
      return -1;
    }
    int first = firstSlot(key);
    for (int slot = first; slot < first + SLOTS_OF_SET; slot++) {
      if (hashes[slot] == key.hashCode() && key.equals(keys[slot])) {
        return slot;
      }
    }
    return -1;
  }

  private int firstSlot(Bytes key) {
    long scattered = (key.hashCode() * 0x9E3779B9L) & 0xFFFF_FFFFL;
    return (int) ((scattered * (keys.length / SLOTS_OF_SET)) >>> 32) * SLOTS_OF_SET;
  }

  private int slotToReplace(Bytes key) {
    int first = firstSlot(key);
    int best = first;
    for (int slot = first; slot < first + SLOTS_OF_SET; slot++) {
      if (keys[slot] == null) {
        return slot;
      }
      if (versions[slot * FIELDS] < versions[best * FIELDS]) {
        best = slot;
      }
    }
    return best;
  }

  private void fill(int slot, Bytes key) {
    keys[slot] = key;
    hashes[slot] = key.hashCode();
    keyBytes += KEY_OVERHEAD_BYTES + key.length();
    count++;
  }

  private void empty(int slot) {
    Bytes key = keys[slot];
    if (key != null) {
      keys[slot] = null;
      hashes[slot] = 0;
      keyBytes -= KEY_OVERHEAD_BYTES + key.length();
      count--;
    }
  }

  private void write(int slot, IndexEntry entry) {
    int at = slot * FIELDS;
    versions[at] = entry.mod();
    versions[at + 1] = entry.create();
    versions[at + VERSION_FIELD] = entry.version();
    versions[at + 3] = entry.lease();
    versions[at + 4] = ((long) entry.sub() << 32) | entry.valueLength();
  }

  private Optional<IndexEntry> read(int slot) {
    int at = slot * FIELDS;
    if (versions[at + VERSION_FIELD] == 0) {
      return Optional.empty();
    }
    long subAndLength = versions[at + 4];
    return Optional.of(
        new IndexEntry(
            versions[at + 1],
            versions[at],
            (int) (subAndLength >>> 32),
            versions[at + VERSION_FIELD],
            versions[at + 3],
            (int) subAndLength,
            null));
  }

  /**
   * Doubles the table when it is half full, as long as enough of the budget remains for the keys.
   */
  private void growIfNeeded() {
    int slots = Math.max(SETS_MIN * SLOTS_OF_SET, keys.length * 2);
    if (count * 2 < keys.length || (long) slots * SLOT_BYTES > bytesMax / 2) {
      return;
    }
    WriteCache larger = new WriteCache(bytesMax);
    larger.keys = new Bytes[slots];
    larger.hashes = new int[slots];
    larger.versions = new long[slots * FIELDS];
    for (int slot = 0; slot < keys.length; slot++) {
      Bytes key = keys[slot];
      if (key != null) {
        int place = larger.take(key);
        System.arraycopy(versions, slot * FIELDS, larger.versions, place * FIELDS, FIELDS);
      }
    }
    keys = larger.keys;
    hashes = larger.hashes;
    versions = larger.versions;
    count = larger.count;
    keyBytes = larger.keyBytes;
    hand = 0;
  }
}
