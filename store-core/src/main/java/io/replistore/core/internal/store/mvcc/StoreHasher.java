package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Computes a hash of all versions that can be read. Members remove compacted versions at different
 * times, so a version that a compaction has made unreadable never counts, even before its removal.
 * A delete at exactly the compact revision does not count either, because only a watch can see that
 * delete.
 */
public final class StoreHasher {
  private StoreHasher() {}

  /**
   * The hash of {@code copy} up to {@code revision}.
   *
   * @param check called for every version; throws to abort reading
   * @throws io.replistore.api.error.CompactedException if the revision is below the compact
   *     revision
   * @throws io.replistore.api.error.FutureRevisionException if the revision does not exist yet
   */
  public static long hash(StateCopy copy, long revision, Runnable check) {
    long compactRevision = copy.meta().compactRevision();
    KeyReader.checkReadable(revision, compactRevision, copy.meta().revision());
    MessageDigest digest = sha256();
    try (StorageIterator records =
            copy.snapshot()
                .scan(
                    Table.REVISIONS, RevisionCodec.lowest(0), RevisionCodec.lowest(revision + 1));
        StorageIterator versions =
            copy.snapshot().iterator(Table.INDEX, HistoryCodec.lowest(), HistoryCodec.end(null))) {
      for (; records.isValid(); records.next()) {
        check.run();
        byte[] key = records.key();
        byte[] record = records.value();
        if (counts(RevisionCodec.main(key), record, compactRevision, versions)) {
          digest.update(key);
          digest.update(record);
        }
      }
    }
    return ByteBuffer.wrap(digest.digest()).getLong();
  }

  private static boolean counts(
      long main, byte[] record, long compactRevision, StorageIterator versions) {
    if (main > compactRevision) {
      return true;
    }
    if (RecordCodec.isTombstone(record)) {
      return false;
    }
    Bytes key = RecordCodec.key(record);
    byte[] newest = HistoryCodec.key(key, compactRevision);
    versions.seek(newest);
    return versions.isValid()
        && HistoryCodec.isSameKey(versions.key(), newest)
        && HistoryCodec.mod(versions.key()) == main;
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
