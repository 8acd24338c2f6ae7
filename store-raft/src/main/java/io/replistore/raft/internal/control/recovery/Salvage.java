package io.replistore.raft.internal.control.recovery;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.codec.MembersCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.data.snapshot.FirstSnapshot;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the copy of a directory openable whose files are damaged. The log, the vote and the
 * snapshot are rebuilt from the state and the readable entries that follow it. A state that does
 * not open is rebuilt from the snapshot and the log.
 */
final class Salvage {
  private Salvage() {}

  /**
   * Rebuilds the copy in {@code config}.
   *
   * @param reached a log index that the member is known to have reached
   * @param damage why the copy cannot be opened; thrown if nothing can be salvaged
   * @return what may be missing, for the operator
   */
  static String rebuild(RaftStoreConfig config, long reached, CorruptionException damage)
      throws IOException {
    try (DirectoryDisk disk = DirectoryDisk.open(config);
        OrderedStorage state = openOrEmpty(disk, config)) {
      byte[] stored = state.get(Table.META, StoreMeta.key());
      StoreMeta meta = stored == null ? StoreMeta.EMPTY : StoreMeta.decode(stored);
      long index = Math.max(meta.appliedIndex(), disk.newestSnapshotIndex());
      if (index > 0 && index == meta.appliedIndex()) {
        Path snapshots = Path.of(disk.raftPaths().snapshots());
        DurableFiles.deleteTree(snapshots);
        FirstSnapshot.write(
            snapshots, membersOf(state, config), index, meta.appliedTerm(), state::checkpoint);
      }
      long last = disk.salvageLog(index, meta.appliedTerm());
      if (last == 0) {
        throw damage;
      }
      return "the data directory is damaged ("
          + damage.finding().replace(config.dataDirectory().toString(), ".") // a temporary copy
          + "); its data is intact up to log index "
          + last
          + ", and any later writes are missing"
          + (reached > last ? "; the member had reached at least index " + reached : "");
    }
  }

  private static OrderedStorage openOrEmpty(DirectoryDisk disk, RaftStoreConfig config)
      throws IOException {
    try {
      return disk.openState();
    } catch (CorruptionException unreadable) {
      DurableFiles.deleteTree(config.dataDirectory().resolve("state"));
      return disk.openState();
    }
  }

  private static MemberTable membersOf(OrderedStorage state, RaftStoreConfig config) {
    byte[] stored = state.get(Table.META, MembersCodec.key());
    if (stored != null) {
      return MembersCodec.decode(stored);
    }
    MemberEntry self = new MemberEntry(config.self(), config.selfAddress(), true);
    return new MemberTable(List.of(self), Set.of(), Optional.empty(), List.of());
  }
}
