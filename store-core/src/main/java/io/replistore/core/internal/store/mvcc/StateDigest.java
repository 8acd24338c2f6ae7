package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.BooleanSupplier;

/**
 * The hash that members compare, computed in slices. Unlike {@link StoreHasher}, this digest also
 * covers both parts of the index, because reads take small values from the index.
 *
 * <p>The digest describes the store as it was at one revision and one compact revision, so later
 * writes and the progress of the compactor do not affect the result. The digest is a sum over
 * entries, which lets each table be read in its own order. The definition is part of the protocol
 * between members.
 *
 * <p>A record up to the compact revision counts only if its version is still readable. Looking that
 * version up would cost a random read per key. Instead, all such puts are added, and the puts that
 * the compactor has yet to remove are subtracted when the history is read. Not thread-safe.
 */
public final class StateDigest {
  private enum Part {
    RECORDS,
    HISTORY,
    ORPHANS,
    LATEST,
    DONE
  }

  private final StorageSnapshot snapshot;
  private final long revision;
  private final long compactRevision;
  private final MessageDigest sha256 = StoreHasher.sha256();
  private Part part = Part.RECORDS;
  private byte[] resumeAt = RevisionCodec.lowest(0);
  private long sum;

  /** The puts up to the compact revision among the records, minus such puts in the history. */
  private long orphans;

  /** The history entry before the current entry. */
  private byte[] previous = new byte[0];

  /**
   * Starts a digest of {@code copy}, which must not be compacted beyond {@code compactRevision}.
   */
  public StateDigest(StateCopy copy, long revision, long compactRevision) {
    this.snapshot = copy.snapshot();
    this.revision = revision;
    this.compactRevision = compactRevision;
    this.sum = Math.min(revision, copy.meta().revision());
  }

  /**
   * Reads at least one entry, and continues until {@code shouldPause} returns true.
   *
   * @return whether the digest is complete
   */
  public boolean advance(BooleanSupplier shouldPause) {
    if (part == Part.RECORDS && readRecords(revision, this::addRecord, shouldPause)) {
      part = Part.HISTORY;
      resumeAt = HistoryCodec.lowest();
    }
    if (part == Part.HISTORY
        && read(Table.INDEX, HistoryCodec.end(null), this::addHistory, shouldPause)) {
      part = Part.ORPHANS;
      resumeAt = RevisionCodec.lowest(0);
    }
    if (part == Part.ORPHANS
        && (orphans == 0
            || readRecords(
                Math.min(revision, compactRevision), this::subtractIfOrphan, shouldPause))) {
      part = Part.LATEST;
      resumeAt = LatestCodec.key(Bytes.empty());
    }
    if (part == Part.LATEST
        && read(Table.INDEX, LatestCodec.end(null), this::addLatest, shouldPause)) {
      part = Part.DONE;
    }
    return part == Part.DONE;
  }

  /** The hash, once {@link #advance} has returned true. */
  public long hash() {
    return sum;
  }

  private boolean readRecords(long last, Visitor visitor, BooleanSupplier shouldPause) {
    return read(Table.REVISIONS, RevisionCodec.lowest(last + 1), visitor, shouldPause);
  }

  /** Returns whether {@code end} was reached. */
  private boolean read(Table table, byte[] end, Visitor visitor, BooleanSupplier shouldPause) {
    try (StorageIterator entries = snapshot.scan(table, resumeAt, end)) {
      while (entries.isValid()) {
        visitor.visit(entries.key(), entries.value());
        entries.next();
        if (entries.isValid() && shouldPause.getAsBoolean()) {
          resumeAt = entries.key();
          return false;
        }
      }
      return true;
    }
  }

  private void addRecord(byte[] key, byte[] record) {
    if (RevisionCodec.main(key) > compactRevision) {
      add(key, record);
    } else if (!RecordCodec.isTombstone(record)) {
      add(key, record);
      orphans++;
    }
  }

  /** A record that the history does not list is unreadable. Intact data has none. */
  private void subtractIfOrphan(byte[] key, byte[] record) {
    byte[] version = HistoryCodec.key(RecordCodec.key(record), RevisionCodec.main(key));
    if (!RecordCodec.isTombstone(record) && snapshot.get(Table.INDEX, version) == null) {
      sum -= hashOf(key, record);
    }
  }

  private void subtractRecord(IndexEntry compacted) {
    byte[] key = RevisionCodec.encode(compacted.mod(), compacted.sub());
    byte[] record = snapshot.get(Table.REVISIONS, key);
    if (record != null) {
      sum -= hashOf(key, record);
    }
  }

  /** The versions of a key arrive newest first. */
  private void addHistory(byte[] key, byte[] value) {
    long mod = HistoryCodec.mod(key);
    boolean isNewest = !HistoryCodec.isSameKey(key, previous);
    long supersededAt = isNewest ? Long.MAX_VALUE : HistoryCodec.mod(previous);
    previous = key;
    if (mod > revision) {
      return;
    }
    boolean isPut = !HistoryCodec.isTombstone(value);
    if (mod > compactRevision || (isPut && supersededAt > compactRevision)) {
      add(key, value);
    } else if (isPut) {
      subtractRecord(HistoryCodec.decode(value, mod));
    }
    if (isPut && mod <= compactRevision) {
      orphans--;
    }
    if (isPut && !isNewest && supersededAt > revision) {
      addFormerLatest(HistoryCodec.decodeKey(key), HistoryCodec.decode(value, mod));
    }
  }

  /** Adds the index entry that a write after {@link #revision} has replaced on this member. */
  private void addFormerLatest(Bytes key, IndexEntry entry) {
    byte[] record = snapshot.get(Table.REVISIONS, RevisionCodec.encode(entry.mod(), entry.sub()));
    if (record == null) {
      throw new CorruptionException("the record of revision " + entry.mod() + " is missing");
    }
    add(
        LatestCodec.key(key),
        LatestCodec.encode(
            entry.create(),
            entry.mod(),
            entry.sub(),
            entry.version(),
            entry.lease(),
            RecordCodec.value(record)));
  }

  private void addLatest(byte[] key, byte[] value) {
    if (LatestCodec.decode(value, value.length).mod() <= revision) {
      add(key, value);
    }
  }

  private void add(byte[] key, byte[] value) {
    sum += hashOf(key, value);
  }

  private long hashOf(byte[] key, byte[] value) {
    sha256.update(key);
    return ByteBuffer.wrap(sha256.digest(value)).getLong();
  }

  @FunctionalInterface
  private interface Visitor {
    void visit(byte[] key, byte[] value);
  }
}
