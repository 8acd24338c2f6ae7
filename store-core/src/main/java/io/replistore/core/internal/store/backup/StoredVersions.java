package io.replistore.core.internal.store.backup;

import io.replistore.api.Bytes;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.function.Consumer;

/**
 * Reads the versions of all keys in a snapshot, in key order, newest version first.
 *
 * @param check throws to abort reading
 */
record StoredVersions(StorageSnapshot snapshot, Runnable check, Consumer<KeyVersion> sink) {

  /** Reads the newest version of each live key. */
  void readNewest() {
    try (StorageIterator newest = newest()) {
      for (; newest.isValid(); newest.next()) {
        sink.accept(version(newest));
      }
    }
  }

  private StorageIterator newest() {
    return snapshot.scan(Table.INDEX, LatestCodec.key(Bytes.empty()), LatestCodec.end(null));
  }

  private KeyVersion version(StorageIterator newest) {
    IndexEntry entry = newest.readValue(LatestCodec::decode);
    Bytes inline = entry.value();
    Bytes value = inline == null ? KeyReader.value(snapshot, entry) : inline;
    return KeyVersion.of(newest.readKey(LatestCodec::decodeKey), entry, value);
  }

  /**
   * Reads all versions that survive a compaction at {@code compactRevision}. Two iterators scan the
   * same versions: the leading one collects the values needed, so they can be fetched in batches.
   */
  void readAll(long compactRevision, MemoryBudget memory) {
    try (StorageIterator newest = newest();
        VersionWalk ahead = new VersionWalk(snapshot, compactRevision, check);
        VersionWalk behind = new VersionWalk(snapshot, compactRevision, check)) {
      VersionValueFetcher values = new VersionValueFetcher(snapshot, check, memory);
      for (long count = lookAhead(ahead, values); count > 0; count = lookAhead(ahead, values)) {
        values.fetch();
        for (long i = 0; i < count && behind.next(); i++) {
          sink.accept(version(behind, newest, values));
        }
      }
    }
  }

  /** Fills the next batch of {@code values} and returns the number of versions it covers. */
  private static long lookAhead(VersionWalk ahead, VersionValueFetcher values) {
    long count = 0;
    while (!values.isFull() && ahead.next()) {
      count++;
      if (!ahead.isNewest() && !ahead.isDelete()) {
        IndexEntry entry = ahead.entry();
        values.want(entry.mod(), entry.sub(), entry.valueLength());
      }
    }
    return count;
  }

  private KeyVersion version(VersionWalk at, StorageIterator newest, VersionValueFetcher values) {
    IndexEntry entry = at.entry();
    if (at.isDelete()) {
      return KeyVersion.delete(HistoryCodec.decodeKey(at.key()), entry.mod(), entry.sub());
    }
    if (!at.isNewest()) {
      // Only the lease of an older version can have ended, and be missing from the list.
      VersionValueFetcher.Value value = values.next();
      return KeyVersion.of(HistoryCodec.decodeKey(at.key()), entry, value.bytes())
          .withTtl(value.ttlMillis());
    }
    KeyVersion found = newest.isValid() ? version(newest) : null;
    if (found == null || found.mod() != entry.mod()) {
      throw new CorruptionException(
          "the index is missing the latest version of a key, written at revision " + entry.mod());
    }
    newest.next();
    return found;
  }
}
