package io.replistore.raft.internal.data.space;

import io.replistore.core.codec.StoreSize;
import io.replistore.core.storage.Table;
import java.util.List;

/**
 * What the last runs of the {@link SpaceReclaimer} have achieved. A run rewrites the state, so the
 * next one waits until it can achieve more.
 *
 * @param mergedRevision the compaction whose versions are in no file of the state
 * @param wasPinned whether a backup or a corruption check kept the last merge from freeing all
 * @param unmerged the tables that the last merge had too little space for
 * @param freeBytesMax the free space after the last run, or the most since
 */
record ReclaimHistory(
    long mergedRevision,
    boolean wasPinned,
    List<Table> unmerged,
    StoreSize sizeAtLastMerge,
    StoreSize sizeAtLastRun,
    long freeBytesMax) {
  static final ReclaimHistory NONE =
      new ReclaimHistory(0, false, List.of(), StoreSize.EMPTY, StoreSize.EMPTY, Long.MAX_VALUE);

  ReclaimHistory withMerge(long compacted, StoreSize size, boolean isPinned, List<Table> skipped) {
    return new ReclaimHistory(
        isPinned || !skipped.isEmpty() ? 0 : compacted,
        isPinned,
        skipped,
        isPinned ? sizeAtLastMerge : size,
        sizeAtLastRun,
        freeBytesMax);
  }

  ReclaimHistory withRun(StoreSize size, long freeBytes) {
    return new ReclaimHistory(
        mergedRevision, wasPinned, unmerged, sizeAtLastMerge, size, freeBytes);
  }

  ReclaimHistory withFree(long freeBytes) {
    return withRun(sizeAtLastRun, Math.max(freeBytesMax, freeBytes));
  }
}
