package io.replistore.raft.internal.data.space;

import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.Table;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What the merges of the {@link SpaceReclaimer} have achieved since the member started.
 *
 * @param mergedRevision the compaction whose versions are in no file of the state
 * @param removedBytes for each table, the compacted versions that its files no longer contain
 * @param stateBytes the size of the state after the last merge
 */
record ReclaimHistory(long mergedRevision, Map<Table, Long> removedBytes, long stateBytes) {
  static final ReclaimHistory NONE = new ReclaimHistory(0, Map.of(), 0);

  /** After a merge of {@code tables}, which has kept {@code pinnedBytes} for their readers. */
  ReclaimHistory withMerge(
      StoreMeta before, long pinnedBytes, List<Table> tables, long bytesAfter) {
    Map<Table, Long> removed = new EnumMap<>(Table.class);
    removed.putAll(removedBytes);
    tables.forEach(table -> removed.put(table, before.size().compactedBytes() - pinnedBytes));
    boolean isComplete = pinnedBytes == 0 && tables.size() == Table.values().length;
    return new ReclaimHistory(isComplete ? before.compactRevision() : 0, removed, bytesAfter);
  }

  /** The compacted versions that a merge of {@code table} would remove now. */
  long garbageBytes(Table table, Measurement.State now) {
    long removable = now.size().compactedBytes() - now.pinnedBytes();
    return Math.max(0, removable - removedBytes.getOrDefault(table, 0L));
  }
}
