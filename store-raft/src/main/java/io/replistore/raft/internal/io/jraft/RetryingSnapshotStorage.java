package io.replistore.raft.internal.io.jraft;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import java.io.File;
import java.io.IOException;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/** jraft's snapshot directory, with {@link FileRetries} for its renames and deletes. */
public class RetryingSnapshotStorage extends LocalSnapshotStorage {
  private final FileRetries retries;

  /** Writes new snapshots in {@code temporary}; if that is null or empty, in a subdirectory. */
  public RetryingSnapshotStorage(
      String directory, @Nullable String temporary, RaftOptions options, FileRetries retries) {
    super(directory, temporary, options);
    this.retries = retries;
  }

  @Override
  protected void deleteTree(File root) throws IOException {
    DurableFiles.deleteTree(root.toPath(), retries);
  }

  @Override
  protected boolean move(File from, File to, boolean sync) throws IOException {
    retries.move(from.toPath(), to.toPath(), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncDirectory(to.getParentFile().toPath());
    return true;
  }

  @Override
  protected LocalSnapshotWriter newWriter(String directory, RaftOptions options) {
    return new Writer(directory, this, options);
  }

  /** An incomplete snapshot. */
  public static class Writer extends LocalSnapshotWriter {
    private final FileRetries retries;

    protected Writer(String directory, RetryingSnapshotStorage storage, RaftOptions options) {
      super(directory, storage, options);
      this.retries = storage.retries;
    }

    /** Writes the metadata to a temporary file, and renames that. */
    @Override
    public boolean sync() throws IOException {
      return retries.run(super::sync);
    }
  }
}
