package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Like {@link HistoryCursor}, from the highest key down. In that direction the oldest version of a
 * key comes first, so the wanted version is the last one at or below the revision.
 */
final class DescendingHistoryCursor implements EntryCursor {
  /** This many steps are cheaper than the two seeks of {@link #jump}. */
  private static final int STEPS_MAX = 6;

  private final StorageSnapshot snapshot;
  private final byte[] from;
  private final byte[] to;
  private final long revision;
  private final StorageIterator down;

  /** Only an ascending seek finds the newest version at or below a revision. Opened on demand. */
  private @Nullable StorageIterator up;

  /** The stored key on which {@link #down} is; null at the end. */
  private byte @Nullable [] ahead;

  private @Nullable Version current;

  /** Zero after a key with many versions, because its neighbors tend to be alike. */
  private int stepsMax = STEPS_MAX;

  @SuppressWarnings("ArrayRecordComponent")
  private record Version(byte[] key, byte[] value) {
    IndexEntry entry() {
      return HistoryCodec.decode(value, HistoryCodec.mod(key));
    }
  }

  DescendingHistoryCursor(StorageSnapshot snapshot, KeyRange range, long revision) {
    this.snapshot = snapshot;
    this.from = HistoryCodec.start(range.start());
    this.to = HistoryCodec.end(range.endExclusive());
    this.revision = revision;
    this.down = snapshot.descendingIterator(Table.INDEX, from, to);
    try {
      arrive();
      next();
    } catch (RuntimeException | Error e) {
      close(); // The caller cannot close the iterators, which would keep the database open.
      throw e;
    }
  }

  private void arrive() {
    ahead = down.isValid() ? down.key() : null;
  }

  @Override
  public void next() {
    current = null;
    while (current == null && ahead != null) {
      Version found = passVersions(ahead);
      current = found == null || HistoryCodec.isTombstone(found.value()) ? null : found;
    }
  }

  /** Moves past all versions of one key, and returns the one that was the newest, if any. */
  private @Nullable Version passVersions(byte[] oldest) {
    Version found = null;
    for (int steps = 0; ahead != null && HistoryCodec.isSameKey(ahead, oldest); steps++) {
      if (steps == stepsMax) {
        found = jump(HistoryCodec.decodeKey(oldest));
        stepsMax = found != null && found.entry().version() > STEPS_MAX ? 0 : STEPS_MAX;
        break;
      }
      if (HistoryCodec.mod(ahead) <= revision) {
        found = new Version(ahead, down.value());
      }
      down.next();
      arrive();
    }
    return found;
  }

  /** Like {@link #passVersions}, for a key with many versions. */
  private @Nullable Version jump(Bytes key) {
    down.seek(HistoryCodec.start(key));
    arrive();
    if (up == null) {
      up = snapshot.iterator(Table.INDEX, from, to);
    }
    byte[] wanted = HistoryCodec.key(key, revision);
    up.seek(wanted);
    return up.isValid() && HistoryCodec.isSameKey(up.key(), wanted)
        ? new Version(up.key(), up.value())
        : null;
  }

  @Override
  public boolean isValid() {
    return current != null;
  }

  @Override
  public Bytes key() {
    return HistoryCodec.decodeKey(current().key());
  }

  @Override
  public IndexEntry entry() {
    return current().entry();
  }

  private Version current() {
    return Objects.requireNonNull(current, "the cursor is at its end");
  }

  @Override
  public void close() {
    down.close();
    if (up != null) {
      up.close();
    }
  }
}
