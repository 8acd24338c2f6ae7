package io.replistore.raft.internal.data.snapshot;

import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.RetryingSnapshotStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Writes the initial snapshot of a cluster that does not start empty. */
public final class FirstSnapshot {
  private FirstSnapshot() {}

  /**
   * Writes the snapshot into the snapshot directory of a closed member.
   *
   * @param members the first Raft configuration
   * @param index the index of the log entry that the snapshot represents
   * @param term the term of that entry
   * @param state copies the state into the given directory
   */
  public static void write(
      Path directory, MemberTable members, long index, long term, Consumer<Path> state)
      throws IOException {
    SnapshotMeta.Builder about =
        SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term);
    for (MemberEntry member : members.members()) {
      String peer = PeerIds.of(member.present()).toString();
      if (member.voter()) {
        about.addPeers(peer);
      } else {
        about.addLearners(peer);
      }
    }
    SnapshotMeta meta = about.build();
    LocalSnapshotStorage snapshots =
        new RetryingSnapshotStorage(
            directory.toString(), "", new RaftOptions(), FileRetries.SYSTEM);
    SnapshotWriter writer = snapshots.init(null) ? snapshots.create() : null;
    if (writer == null) {
      throw new IOException("cannot create a snapshot in " + directory);
    }
    try (writer) {
      state.accept(SnapshotFiles.directory(writer));
      SnapshotFiles.addAll(writer, meta);
      if (!writer.saveMeta(meta)) {
        throw new IOException("cannot write the snapshot metadata");
      }
    }
  }
}
