package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;

/** Iterates over the newest versions in a snapshot. */
public final class LatestCursor implements EntryCursor {
  private final StorageIterator iterator;

  public LatestCursor(StorageSnapshot snapshot, KeyRange range, Direction direction) {
    byte[] from = LatestCodec.key(range.start());
    byte[] to = LatestCodec.end(range.endExclusive());
    iterator =
        direction == Direction.ASCENDING
            ? snapshot.iterator(Table.INDEX, from, to)
            : snapshot.descendingIterator(Table.INDEX, from, to);
  }

  @Override
  public boolean isValid() {
    return iterator.isValid();
  }

  @Override
  public void next() {
    iterator.next();
  }

  @Override
  public Bytes key() {
    return iterator.readKey(LatestCodec::decodeKey);
  }

  @Override
  public IndexEntry entry() {
    return iterator.readValue(LatestCodec::decode);
  }

  @Override
  public void close() {
    iterator.close();
  }
}
