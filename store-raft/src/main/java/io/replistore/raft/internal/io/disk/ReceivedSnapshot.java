package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.io.jraft.RetryingSnapshotStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * A snapshot received from another member. Each file is verified against its checksum on arrival.
 * Otherwise a corrupt snapshot would replace this member's own, and the member could neither
 * continue nor restart.
 */
final class ReceivedSnapshot extends RetryingSnapshotStorage.Writer {
  private static final Log log = Slf4jLog.of(ReceivedSnapshot.class);

  private final ReportingSnapshotStorage storage;
  private final Set<String> checked = new HashSet<>();

  ReceivedSnapshot(String path, ReportingSnapshotStorage storage, RaftOptions options) {
    super(path, storage, options);
    this.storage = storage;
  }

  /**
   * Called by jraft after each file. An exception from here aborts the transfer, and the leader
   * starts a new one; any other failure would stop this member. Until that retry, nothing else
   * removes the received files.
   */
  @Override
  public boolean sync() throws IOException {
    try {
      for (String name : listFiles()) {
        check(name);
      }
      return super.sync();
    } catch (ClosedByInterruptException e) {
      throw e; // aborted: there is a newer snapshot, or this member is closing
    } catch (IOException e) {
      // A full disk truncates the file silently, and only reports an error while still full.
      IOException rejection = storage.whyTransferFailed();
      log.warn(
          "snapshot transfer failed and will be retried because={}",
          StoreException.describe(rejection == null ? e : rejection));
      DurableFiles.deleteTree(Path.of(getPath()));
      throw rejection == null ? e : rejection;
    }
  }

  private void check(String name) throws IOException {
    if (checked.contains(name)) {
      return;
    }
    if (!matchesChecksum(name)) {
      throw new IOException(
          "checksum mismatch in received snapshot file "
              + name
              + "; the transfer may have been interrupted. If the leader's copy is corrupt, it transfers leadership and the new leader sends its own");
    }
    // jraft ignores a failed sync of the file, and never syncs the subdirectory with its name.
    Path file = Path.of(getPath(), name);
    DurableFiles.syncFile(file);
    DurableFiles.syncDirectory(file.resolveSibling("."));
    checked.add(name);
  }

  private boolean matchesChecksum(String name) throws IOException {
    return getFileMeta(name) instanceof LocalFileMeta meta
        && meta.getChecksum().startsWith(Checksums.of(Path.of(getPath(), name)) + ",");
  }
}
