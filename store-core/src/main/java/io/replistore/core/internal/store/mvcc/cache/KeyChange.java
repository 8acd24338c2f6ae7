package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A put or delete of one key. Each change links to the preceding change, as long as the cache
 * remembers that change.
 */
public final class KeyChange {
  /** Longer values are dropped, so that they do not displace other changes. */
  private static final int VALUE_BYTES_MAX = 256;

  private final Bytes key;
  private final long revision;
  private final @Nullable IndexEntry before;
  private final @Nullable IndexEntry after;
  private volatile @Nullable KeyChange older;

  KeyChange(Bytes key, long revision, @Nullable IndexEntry before, @Nullable IndexEntry after) {
    this.key = key;
    this.revision = revision;
    this.before = shortened(before);
    this.after = shortened(after);
  }

  /** Stands for all changes up to {@code revision}, which are unknown. */
  static KeyChange unknownUpTo(long revision) {
    return new KeyChange(Bytes.empty(), revision, null, null);
  }

  private static @Nullable IndexEntry shortened(@Nullable IndexEntry entry) {
    return entry == null || isComplete(entry) ? entry : entry.withoutValue();
  }

  /** Whether a change holds {@code entry} as the writer has passed the entry. */
  static boolean isComplete(IndexEntry entry) {
    return entry.valueLength() <= VALUE_BYTES_MAX;
  }

  Bytes key() {
    return key;
  }

  public long revision() {
    return revision;
  }

  /** The replaced version; null if the key was created. */
  @Nullable IndexEntry before() {
    return before;
  }

  /** The new version; null if the key was deleted. */
  @Nullable IndexEntry after() {
    return after;
  }

  /** 1 if the key was created, -1 if the key was deleted, and otherwise 0. */
  public int addedKeys() {
    return (after == null ? 0 : 1) - (before == null ? 0 : 1);
  }

  /** The approximate heap size. */
  long bytes() {
    return (long) MemoryBudget.ENTRY_OVERHEAD_BYTES + key.length() + bytes(before) + bytes(after);
  }

  private static int bytes(@Nullable IndexEntry entry) {
    return entry == null || entry.value() == null ? 0 : entry.valueLength();
  }

  void setOlder(@Nullable KeyChange change) {
    older = change;
  }

  /**
   * The changes in {@code range} after revision {@code since} and up to this change, newest first;
   * null if some are forgotten.
   */
  @Nullable List<KeyChange> backTo(long since, KeyRange range) {
    List<KeyChange> changes = new ArrayList<>();
    for (KeyChange change = this; change != null; change = change.older) {
      if (change.revision <= since) {
        return changes;
      }
      if (range.contains(change.key)) {
        changes.add(change);
      }
    }
    return null;
  }
}
