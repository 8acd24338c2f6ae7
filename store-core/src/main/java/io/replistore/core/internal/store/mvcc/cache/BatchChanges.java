package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the changes of one batch for {@link RangeCache}. Of a batch that is too large for the
 * heap, only the lowest and the highest key are kept. Confined to the apply thread.
 */
public final class BatchChanges {
  private static final long BYTES_MAX = 2L << 20;

  /** A change, and its new version with the value if the index has the value inline. */
  record Listed(KeyChange change, @Nullable IndexEntry indexed) {}

  private final List<Listed> listed = new ArrayList<>();
  private long bytes;
  private @Nullable Bytes lowest;
  private Bytes highest = Bytes.empty();

  /** Adds a change from version {@code before} to {@code after}; null means that there is none. */
  public void add(
      Bytes key, long revision, @Nullable IndexEntry before, @Nullable IndexEntry after) {
    if (bytes > BYTES_MAX) {
      listed.forEach(each -> include(each.change().key()));
      listed.clear();
      include(key);
      return;
    }
    KeyChange change = new KeyChange(key, revision, before, after);
    boolean isInline = after != null && after.valueLength() <= LatestCodec.INLINE_BYTES_MAX;
    listed.add(new Listed(change, isInline ? after : change.after()));
    bytes += change.bytes();
  }

  private void include(Bytes key) {
    if (lowest == null || key.compareTo(lowest) < 0) {
      lowest = key;
    }
    if (key.compareTo(highest) > 0) {
      highest = key;
    }
  }

  /** A range with all changed keys if there were too many to list; otherwise null. */
  @Nullable KeyRange unlisted() {
    return lowest == null ? null : KeyRange.closedOpen(lowest, Bounds.after(highest));
  }

  /** The changes, oldest first. */
  List<Listed> listed() {
    return listed;
  }
}
