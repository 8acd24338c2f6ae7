package io.replistore.core.internal.store.backup;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Changes values in the initial state of a new cluster, whose history is compacted. A changed key
 * gets a new version, so that a compare-and-set that was prepared in the old cluster fails.
 */
public final class KeyRewrite {
  private static final int BATCH_KEYS_MAX = 1_000;

  private final long revision;
  private final BiFunction<Bytes, Bytes, Optional<Bytes>> change;
  private int changed;
  private long addedBytes;

  private KeyRewrite(long revision, BiFunction<Bytes, Bytes, Optional<Bytes>> change) {
    this.revision = revision;
    this.change = change;
  }

  /**
   * Offers each key without a lease and with an {@linkplain LatestCodec#isInline inline} value to
   * {@code change}. If this throws, {@code storage}, which no store may have open, must be
   * discarded.
   *
   * @param revision that of the new versions: above all others, and at most the compact revision
   * @param change returns the new value for a key and its value; empty to keep it
   * @return the number of changed keys
   */
  public static int apply(
      OrderedStorage storage, long revision, BiFunction<Bytes, Bytes, Optional<Bytes>> change) {
    KeyRewrite rewrite = new KeyRewrite(revision, change);
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator at =
            snapshot.scan(Table.INDEX, LatestCodec.key(Bytes.empty()), LatestCodec.end(null))) {
      while (at.isValid()) {
        try (StorageBatch batch = storage.newBatch()) {
          for (int end = rewrite.changed + BATCH_KEYS_MAX;
              rewrite.changed < end && at.isValid();
              at.next()) {
            rewrite.visit(batch, at.key(), at.value());
          }
          StoreMeta meta = RevisionJump.metaOf(storage).withMoreBytes(rewrite.addedBytes);
          rewrite.addedBytes = 0;
          batch.put(Table.META, StoreMeta.key(), meta.encode());
          storage.commit(batch);
        }
      }
    }
    storage.flush();
    return rewrite.changed;
  }

  private void visit(StorageBatch batch, byte[] indexKey, byte[] indexValue) {
    IndexEntry old = LatestCodec.decode(indexValue, indexValue.length);
    Bytes value = old.value();
    if (value != null && old.lease() == 0) {
      Bytes key = LatestCodec.decodeKey(indexKey, indexKey.length);
      change.apply(key, value).ifPresent(next -> replace(batch, key, old, next));
    }
  }

  private void replace(StorageBatch batch, Bytes key, IndexEntry old, Bytes value) {
    // The compactor would not find the old version in a restored state, which has no history.
    batch.delete(Table.REVISIONS, RevisionCodec.encode(old.mod(), old.sub()));
    batch.delete(Table.INDEX, HistoryCodec.key(key, old.mod()));
    int sub = changed++;
    long create = old.create();
    long version = old.version() + 1;
    batch.put(
        Table.REVISIONS,
        RevisionCodec.encode(revision, sub),
        RecordCodec.encodePut(0, key, create, version, 0, value));
    batch.put(
        Table.INDEX,
        HistoryCodec.key(key, revision),
        HistoryCodec.encodePut(sub, create, version, 0, value.length()));
    batch.put(
        Table.INDEX,
        LatestCodec.key(key),
        LatestCodec.encode(create, revision, sub, version, 0, value));
    addedBytes += value.length() - old.valueLength();
  }
}
