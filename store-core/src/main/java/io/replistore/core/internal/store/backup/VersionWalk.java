package io.replistore.core.internal.store.backup;

import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;

/**
 * Iterates over the versions that survive a compaction, in key order, newest version first.
 * Compacted versions that were not yet removed are skipped. Not thread-safe.
 */
final class VersionWalk implements AutoCloseable {
  private final StorageIterator versions;
  private final long compactRevision;
  private final Runnable check;
  private byte[] key = new byte[0];
  private byte[] value = key;
  private boolean isNewest;

  /** Whether the older versions of the current key are compacted. */
  private boolean isKeyExhausted;

  /**
   * Starts before the first version.
   *
   * @param check called for every version; throws to abort reading
   */
  VersionWalk(StorageSnapshot snapshot, long compactRevision, Runnable check) {
    this.versions = snapshot.scan(Table.INDEX, HistoryCodec.lowest(), HistoryCodec.end(null));
    this.compactRevision = compactRevision;
    this.check = check;
  }

  /** Advances to the next version, or returns false at the end. */
  boolean next() {
    for (; versions.isValid(); versions.next()) {
      check.run();
      byte[] at = versions.key();
      isNewest = !HistoryCodec.isSameKey(at, key);
      key = at;
      if (!isNewest && isKeyExhausted) {
        continue;
      }
      value = versions.value();
      isKeyExhausted = HistoryCodec.mod(at) <= compactRevision;
      if (!isKeyExhausted || !isDelete()) {
        versions.next();
        return true;
      }
    }
    return false;
  }

  /** The key of the version, encoded by {@link HistoryCodec}. */
  byte[] key() {
    return key;
  }

  /** Whether no version of the key is newer. */
  boolean isNewest() {
    return isNewest;
  }

  boolean isDelete() {
    return HistoryCodec.isTombstone(value);
  }

  /** The current version. For a delete, only the revision is meaningful. */
  IndexEntry entry() {
    return HistoryCodec.decode(value, HistoryCodec.mod(key));
  }

  @Override
  public void close() {
    versions.close();
  }
}
