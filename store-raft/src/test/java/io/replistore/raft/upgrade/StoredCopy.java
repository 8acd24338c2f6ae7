package io.replistore.raft.upgrade;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StateDigest;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The state in the directory of a closed member.
 *
 * @param version that of the member table; {@code IDENTITY} is raised before any migration
 * @param digest what the corruption check compares
 */
public record StoredCopy(ClusterVersion version, long clusterId, long revision, long digest) {
  public static StoredCopy in(Path directory) {
    return read(
        directory,
        state -> {
          StoreMeta meta = state.meta();
          StateDigest digest = new StateDigest(state, meta.revision(), meta.compactRevision());
          digest.advance(() -> false);
          return new StoredCopy(
              state.members().version(),
              state.members().clusterId(),
              meta.revision(),
              digest.hash());
        });
  }

  /** The leases that are not on the replicated clock. */
  static List<LeaseId> trackedLeasesIn(Path directory) {
    return read(
        directory,
        state -> {
          List<LeaseId> tracked = new ArrayList<>();
          StoredLeases.forEachTracked(state.snapshot(), (id, _) -> tracked.add(id));
          return tracked;
        });
  }

  private static <T> T read(Path directory, Function<StateCopy, T> reader) {
    try (OrderedStorage storage =
            RocksDbStorage.open(directory.resolve("state"), RocksDbOptions.DEFAULT);
        StateCopy state = StateCopy.of(storage)) {
      return reader.apply(state);
    }
  }
}
