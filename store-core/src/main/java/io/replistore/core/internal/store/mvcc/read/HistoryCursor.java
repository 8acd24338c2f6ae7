package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the keys as they were at a past revision. For each key, the cursor finds the newest
 * version at or below that revision, and skips keys that did not exist then.
 */
final class HistoryCursor implements EntryCursor {
  /** Most keys have few versions, and this many steps are cheaper than a seek. */
  private static final int STEPS_MAX = 4;

  private final StorageIterator iterator;
  private final long revision;
  private @Nullable Bytes key;
  private @Nullable IndexEntry entry;

  HistoryCursor(StorageSnapshot snapshot, KeyRange range, long revision) {
    this.revision = revision;
    iterator =
        snapshot.iterator(
            Table.INDEX, HistoryCodec.start(range.start()), HistoryCodec.end(range.endExclusive()));
    try {
      settle();
    } catch (RuntimeException | Error e) {
      iterator.close(); // The caller cannot close the iterator, which would keep the database open.
      throw e;
    }
  }

  /** Moves forward to the next key that existed at the revision, or to the end. */
  private void settle() {
    key = null;
    entry = null;
    while (iterator.isValid()) {
      Bytes candidate = HistoryCodec.decodeKey(iterator.key());
      IndexEntry found = aliveAtRevision(candidate);
      if (found != null) {
        key = candidate;
        entry = found;
        return;
      }
      skip(candidate);
    }
  }

  private @Nullable IndexEntry aliveAtRevision(Bytes candidate) {
    byte[] wanted = HistoryCodec.key(candidate, revision);
    if (HistoryCodec.mod(iterator.key()) > revision) {
      iterator.seek(wanted);
    }
    if (!iterator.isValid()) {
      return null;
    }
    byte[] at = iterator.key();
    if (!HistoryCodec.isSameKey(at, wanted)) {
      return null;
    }
    byte[] value = iterator.value();
    return HistoryCodec.isTombstone(value)
        ? null
        : HistoryCodec.decode(value, HistoryCodec.mod(at));
  }

  /** Moves past all versions of {@code candidate}, unless already there. */
  private void skip(Bytes candidate) {
    byte[] behind = HistoryCodec.after(candidate);
    for (int steps = 0; isBelow(behind); steps++) {
      if (steps == STEPS_MAX) {
        iterator.seek(behind);
        return;
      }
      iterator.next();
    }
  }

  private boolean isBelow(byte[] bound) {
    return iterator.isValid() && Arrays.compareUnsigned(iterator.key(), bound) < 0;
  }

  @Override
  public boolean isValid() {
    return entry != null;
  }

  @Override
  public void next() {
    if (entry().version() > STEPS_MAX) {
      // If the older versions are compacted, a single step would pass all their tombstones.
      iterator.seek(HistoryCodec.after(key()));
    } else {
      skip(key());
    }
    settle();
  }

  @Override
  public Bytes key() {
    if (key == null) {
      throw new IllegalStateException("the cursor is at its end");
    }
    return key;
  }

  @Override
  public IndexEntry entry() {
    if (entry == null) {
      throw new IllegalStateException("the cursor is at its end");
    }
    return entry;
  }

  @Override
  public void close() {
    iterator.close();
  }
}
