package io.replistore.core.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.codec.IndexEntry;
import io.replistore.core.mvcc.read.EntryCursor;
import io.replistore.core.mvcc.read.KeyReader.Found;
import io.replistore.core.mvcc.read.LatestCursor;
import io.replistore.core.storage.StorageSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over the newest versions in a snapshot and adds those that are read to the cache. */
final class CacheFillingCursor implements EntryCursor {
  private final RangeCache cache;
  private final LatestCursor stored;
  private final long revision;
  private final @Nullable Bytes end;

  /** The start of the next span to add. */
  private Bytes start;

  /** The keys of that span so far: all keys between its start and the current key. */
  private final List<Found> passed = new ArrayList<>();

  private long bytesLeft;
  private boolean isAdding = true;
  private @Nullable Bytes key;
  private @Nullable IndexEntry entry;

  /** A cursor that adds at most about {@code bytesMax} to the cache. */
  CacheFillingCursor(
      RangeCache cache, StorageSnapshot snapshot, KeyRange range, long revision, long bytesMax) {
    this.cache = cache;
    this.revision = revision;
    this.start = range.start();
    this.end = range.endExclusive();
    this.bytesLeft = bytesMax;
    this.stored = new LatestCursor(snapshot, range);
  }

  @Override
  public boolean isValid() {
    return stored.isValid();
  }

  @Override
  public void next() {
    Found found = isAdding && key != null && entry != null ? new Found(key, entry) : null;
    if (isAdding && found == null) {
      addPassed(); // From here on, the caller is only counting.
    }
    key = null;
    entry = null;
    isAdding = false; // If the storage throws, the next key is unknown.
    stored.next();
    if (found != null) {
      passed.add(found);
      isAdding = true;
      if (passed.size() == RangeCache.SPAN_KEYS_MAX && stored.isValid()) {
        addPassed();
        isAdding = bytesLeft > 0;
      }
    }
  }

  private void addPassed() {
    if (passed.isEmpty()) {
      return;
    }
    Bytes next = stored.isValid() ? key() : end;
    CachedRange span = new CachedRange(start, next, passed, revision);
    cache.add(span);
    bytesLeft -= span.bytes();
    passed.clear();
    if (next != null) {
      start = next;
    }
  }

  @Override
  public Bytes key() {
    Bytes present = key;
    if (present == null) {
      present = stored.key();
      key = present;
    }
    return present;
  }

  @Override
  public IndexEntry entry() {
    IndexEntry present = entry;
    if (present == null) {
      present = stored.entry();
      entry = present;
    }
    return present;
  }

  @Override
  public void close() {
    try {
      if (isAdding) {
        addPassed();
      }
    } finally {
      stored.close();
    }
  }
}
