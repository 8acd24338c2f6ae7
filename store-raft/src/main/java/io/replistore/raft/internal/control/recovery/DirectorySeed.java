package io.replistore.raft.internal.control.recovery;

import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.codec.MembersCodec;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.data.snapshot.FirstSnapshot;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Function;

/**
 * Seeds a member's empty directory with the initial state of a new cluster. To Raft, this is a
 * snapshot at the first log entry, so members that join later receive it from the leader like any
 * other snapshot.
 */
final class DirectorySeed {
  private static final long INDEX = ClusterIdGuard.BASE_INDEX;
  private static final long TERM = ClusterIdGuard.BASE_INDEX;

  private DirectorySeed() {}

  /**
   * The member's initial metadata.
   *
   * @param members the members of the new cluster
   * @param clusterId its cluster ID
   * @param incarnation this member's incarnation; 0 if it must query the other initial members
   *     first
   * @param base identifies the initial state; never 0
   * @param term the member's first term, which may differ between members
   * @param oldestReader the oldest release that can open the state
   */
  record Beginning(
      MemberTable members,
      ClusterId clusterId,
      int incarnation,
      long base,
      long term,
      ClusterVersion oldestReader) {}

  /**
   * A term above those of all earlier clusters; see {@link
   * io.replistore.core.internal.store.mvcc.JumpTarget}. etcd clients such as Patroni treat a member
   * with a lower term than they have seen as stale.
   */
  static long termByClock() {
    return Math.max(TERM, Instant.now().getEpochSecond());
  }

  /** Loads data as the state at a given log entry. */
  @FunctionalInterface
  interface Loader<T> {
    /** Fills {@code storage}, which is empty. */
    T load(OrderedStorage storage, long index, long term);
  }

  /**
   * Fills {@code directory} for the member in {@code config}. After an exception or a crash, the
   * directory can be filled again but not opened.
   *
   * @param loader supplies the data
   * @param begins derives the member's initial metadata from the loader's result
   * @return the loader's result
   * @throws io.replistore.api.error.InvalidConfigException if the directory contains data or cannot
   *     be written
   * @throws StorageException if the disk fails
   */
  static <T> T fill(
      RaftStoreConfig config, Path directory, Loader<T> loader, Function<T, Beginning> begins) {
    try (DirectoryDisk disk = DirectoryDisk.fill(config, directory)) {
      T loaded;
      Beginning beginning;
      try (OrderedStorage state = disk.openState()) {
        loaded = loader.load(state, INDEX, TERM);
        beginning = begins.apply(loaded);
        put(beginning.members(), state);
        FirstSnapshot.write(
            Path.of(disk.raftPaths().snapshots()),
            beginning.members(),
            INDEX,
            TERM,
            state::checkpoint);
      }
      disk.seedTerm(beginning.term());
      disk.recordVersion(beginning.oldestReader());
      disk.record(beginning.clusterId());
      disk.recordBase(beginning.base());
      if (beginning.incarnation() != 0) {
        disk.recordIncarnation(beginning.incarnation());
      }
      disk.finishFilling();
      return loaded;
    } catch (IOException e) {
      throw new StorageException("cannot write the initial state to the data directory", e);
    }
  }

  private static void put(MemberTable members, OrderedStorage state) {
    try (StorageBatch batch = state.newBatch()) {
      batch.put(Table.META, MembersCodec.key(), MembersCodec.encode(members));
      state.commit(batch);
    }
    state.flush();
  }
}
