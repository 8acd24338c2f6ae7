package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads keys in one state of the store, at its newest revision or at an earlier revision. */
public abstract class KeyReader {
  public KeyReader() {}

  /** The newest revision of this state. */
  public abstract long revision();

  /** The oldest revision that can be read; -1 if never compacted. */
  public abstract long compactRevision();

  /** The newest version of {@code key}, or null if the key does not exist. */
  public abstract @Nullable IndexEntry latest(Bytes key);

  /**
   * Iterates over the newest versions of the keys in {@code range}. The caller closes the cursor.
   */
  public final EntryCursor latest(KeyRange range) {
    return cursorAt(range, revision());
  }

  /** The underlying committed state, which contains the history. */
  public abstract StorageSnapshot snapshot();

  /** The value of the version, from the entry or from its record. */
  public Bytes value(Bytes key, IndexEntry entry) {
    Bytes inline = entry.value();
    if (inline != null) {
      return inline;
    }
    return value(snapshot(), entry);
  }

  /** The value of the version, from its record in {@code snapshot}. */
  public static Bytes value(StorageSnapshot snapshot, IndexEntry entry) {
    byte[] record = snapshot.get(Table.REVISIONS, RevisionCodec.encode(entry.mod(), entry.sub()));
    if (record == null) {
      throw new CorruptionException(
          "the record of revision " + entry.mod() + "." + entry.sub() + " is missing");
    }
    return RecordCodec.value(record);
  }

  /** The newest version of {@code key} with its value, or null if the key does not exist. */
  public @Nullable KeyValue keyValue(Bytes key) {
    IndexEntry entry = latest(key);
    return entry == null ? null : entry.toKeyValue(key, value(key, entry));
  }

  /**
   * A live key.
   *
   * @param key the key
   * @param entry its newest version
   */
  public record Found(Bytes key, IndexEntry entry) {}

  /**
   * The keys in {@code range} with their newest versions, in order.
   *
   * @param values whether the caller will use {@link #keyValue(Found)}; if not, inline values are
   *     dropped, because the range may cover the whole store
   * @throws io.replistore.api.error.ResponseTooLargeException if the entries exceed the limit of
   *     {@code meter}
   */
  public List<Found> find(KeyRange range, boolean values, ResponseSize meter) {
    if (range.isEmpty()) {
      return List.of();
    }
    if (range.isSingle()) {
      IndexEntry entry = latest(range.start());
      return entry == null ? List.of() : List.of(new Found(range.start(), entry));
    }
    List<Found> found = new ArrayList<>();
    try (EntryCursor cursor = latest(range)) {
      for (; cursor.isValid(); cursor.next()) {
        Bytes key = cursor.key();
        IndexEntry entry = cursor.entry();
        meter.add(key.length(), entry.valueLength());
        found.add(new Found(key, values ? entry : entry.withoutValue()));
      }
    }
    return Collections.unmodifiableList(found);
  }

  /** Converts {@code found} to an API entry, with its value. */
  public KeyValue keyValue(Found found) {
    return found.entry().toKeyValue(found.key(), value(found.key(), found.entry()));
  }

  /** The version of {@code key} at {@code at} with its value, or null if the key did not exist. */
  public @Nullable KeyValue keyValueAt(Bytes key, long at) {
    IndexEntry entry = entryAt(key, at);
    return entry == null ? null : entry.toKeyValue(key, value(key, entry));
  }

  /** The version of {@code key} that was the newest at {@code at}, or null if there was none. */
  public @Nullable IndexEntry entryAt(Bytes key, long at) {
    if (at == revision()) {
      return latest(key);
    }
    byte[] wanted = HistoryCodec.key(key, at);
    try (StorageIterator versions =
        snapshot().iterator(Table.INDEX, wanted, HistoryCodec.after(key))) {
      if (!versions.isValid() || HistoryCodec.isTombstone(versions.value())) {
        return null;
      }
      return HistoryCodec.decode(versions.value(), HistoryCodec.mod(versions.key()));
    }
  }

  /** Iterates over the keys in {@code range} as of {@code at}. The caller closes the cursor. */
  public final EntryCursor cursorAt(KeyRange range, long at) {
    return cursorAt(range, at, Direction.ASCENDING);
  }

  /** The same in either direction. */
  public final EntryCursor cursorAt(KeyRange range, long at, Direction direction) {
    EntryCursor recent = recentCursorAt(range, at, direction);
    return recent != null ? recent : historyAt(range, at, direction);
  }

  /** Like {@link #cursorAt}, but null if that revision is to be read from the history. */
  public abstract @Nullable EntryCursor recentCursorAt(
      KeyRange range, long at, Direction direction);

  /**
   * Like {@link #cursorAt}, but steps over every key that the range had since the last compaction.
   */
  public EntryCursor historyAt(KeyRange range, long at, Direction direction) {
    return switch (direction) {
      case ASCENDING -> new HistoryCursor(snapshot(), range, at);
      case DESCENDING -> new DescendingHistoryCursor(snapshot(), range, at);
    };
  }

  /**
   * The number of keys in {@code range} at {@code at}.
   *
   * @param walk counts the keys by scanning
   */
  public long count(KeyRange range, long at, KeyCounter walk) {
    return walk.finish();
  }

  /**
   * Checks that {@code at} can be read.
   *
   * @throws CompactedException if the revision is below the compact revision
   * @throws FutureRevisionException if the revision is above the newest revision
   */
  public void checkReadable(long at) {
    checkReadable(at, compactRevision(), revision());
  }

  public static void checkReadable(long at, long compactRevision, long revision) {
    if (at > revision) {
      throw new FutureRevisionException(Revision.of(at), Revision.of(revision));
    }
    if (at < compactRevision) {
      throw new CompactedException(Revision.of(at), Revision.of(compactRevision));
    }
  }
}
