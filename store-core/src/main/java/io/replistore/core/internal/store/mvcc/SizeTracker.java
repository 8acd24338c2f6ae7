package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import org.jspecify.annotations.Nullable;

/** Computes the size of the store while changes are made. Confined to the apply thread. */
final class SizeTracker {
  private StoreSize size;
  private long supersededBefore;

  SizeTracker(StoreSize base) {
    this.size = base;
    endRequest();
  }

  StoreSize size() {
    return size;
  }

  /** The superseded bytes before the current request; see {@link StoreSize#supersededBytes()}. */
  long supersededBefore() {
    return supersededBefore;
  }

  void endRequest() {
    supersededBefore = size.supersededBytes();
  }

  void put(Bytes key, Bytes value, @Nullable IndexEntry previous) {
    size = size.afterPut(key.length(), value.length(), previous);
  }

  void delete(Bytes key, IndexEntry previous) {
    size = size.afterDelete(key.length(), previous);
  }

  void addLeases(int count) {
    size = size.withLeases(count);
  }

  /**
   * Subtracts what a compaction at {@code to} makes unreadable; {@code base} is the state at {@code
   * current}.
   */
  void compact(StorageSnapshot base, long to, long current) {
    size = size.withCompacted(to == current ? size.supersededBytes() : supersededAt(base, to));
  }

  /**
   * The superseded bytes when {@code at} was the newest revision. The record of the first change
   * after {@code at} contains this number. That record still exists, because earlier compactions
   * were at lower revisions, and a compaction only removes what was replaced up to its revision.
   */
  static long supersededAt(StorageSnapshot base, long at) {
    if (at <= StoreMeta.EMPTY.revision()) {
      return 0;
    }
    byte[] next = base.get(Table.REVISIONS, RevisionCodec.lowest(at + 1));
    if (next == null) {
      throw new CorruptionException("the record of revision " + (at + 1) + " is missing");
    }
    return RecordCodec.supersededBefore(next);
  }
}
