package io.replistore.core.internal.store.backup;

import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupContent;
import io.replistore.core.internal.store.backup.format.BlockBuilder;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.StorageSnapshot;

/**
 * The content of a full backup.
 *
 * @param copy the state to back up; closed as soon as it has been read
 * @param readableFrom the oldest revision to include
 * @param memory limits the values that are held at a time
 */
public record StoredState(StateCopy copy, long readableFrom, MemoryBudget memory)
    implements BackupContent {
  @Override
  public void addTo(BlockBuilder blocks) {
    try (StateCopy open = copy) {
      addLeases(open.snapshot(), blocks);
      StoreMeta meta = open.meta();
      StoredVersions stored = new StoredVersions(open.snapshot(), blocks::check, blocks::add);
      boolean hasHistory = meta.size().supersededBytes() > meta.size().compactedBytes();
      if (hasHistory && readableFrom < meta.revision()) {
        stored.readAll(readableFrom, memory);
      } else {
        stored.readNewest();
      }
    }
  }

  static void addLeases(StorageSnapshot snapshot, BlockBuilder blocks) {
    StoredLeases.forEach(snapshot, (id, lease) -> blocks.add(BackedUpLease.of(id, lease)));
  }
}
