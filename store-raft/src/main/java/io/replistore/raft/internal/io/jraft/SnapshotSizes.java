package io.replistore.raft.internal.io.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.SnapshotCopierOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.remote.RemoteFileCopier;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ByteBufferCollector;
import io.replistore.raft.shaded.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The sizes of a snapshot's files, in a field of its metadata that 0.4.0 neither sets nor reads.
 */
public final class SnapshotSizes {
  private SnapshotSizes() {}

  /** Starts the metadata of {@code file} with its size. */
  public static LocalFileMeta.Builder describe(Path file) throws IOException {
    byte[] size = ByteBuffer.allocate(Long.BYTES).putLong(Files.size(file)).array();
    return LocalFileMeta.newBuilder().setUserMeta(ByteString.copyFrom(size));
  }

  /** Fetches the size of the snapshot at {@code uri}; 0 if it is unknown. Blocks. */
  public static long fetch(String uri, SnapshotCopierOptions from) {
    RemoteFileCopier remote = new RemoteFileCopier();
    ByteBufferCollector bytes = ByteBufferCollector.allocate(0);
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(from.getRaftOptions());
    try {
      if (remote.init(uri, null, from)
          && remote.copy2IoBuffer(Snapshot.JRAFT_SNAPSHOT_META_FILE, bytes, null)
          && table.loadFromIoBufferAsRemote(bytes.getBuffer())) {
        return table.listFiles().stream()
            .map(table::getFileMeta)
            .mapToLong(SnapshotSizes::of)
            .sum();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 0;
  }

  private static long of(LocalFileMeta file) {
    ByteString size = file.getUserMeta();
    return size.size() == Long.BYTES ? ByteBuffer.wrap(size.toByteArray()).getLong() : 0;
  }
}
