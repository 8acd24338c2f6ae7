package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.core.internal.store.storage.FileRetries;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Creates checkpoints with {@link FileRetries}. RocksDB fills a staging directory and renames it,
 * which fails on Windows while a virus scanner reads that directory. Each attempt starts by
 * deleting the staging directory.
 */
final class Checkpoints {
  private Checkpoints() {}

  static void create(RocksDB db, Path target, FileRetries retries) throws RocksDBException {
    List<RocksDBException> failures = new ArrayList<>();
    try {
      retries.run(() -> attempt(db, target, failures));
    } catch (IOException e) {
      // Later attempts fail to delete the staging directory, which would hide the cause.
      throw failures.getFirst();
    }
  }

  private static Path attempt(RocksDB db, Path target, List<RocksDBException> failures)
      throws IOException {
    try (Checkpoint maker = Checkpoint.create(db)) {
      maker.createCheckpoint(NativePaths.of(target));
      return target;
    } catch (RocksDBException e) {
      failures.add(e);
      // RocksDB has no status code for a sharing violation, and Windows translates the text.
      String staging = target.getFileName() + ".tmp";
      boolean mayBeHeld = String.valueOf(e.getMessage()).contains(staging);
      throw mayBeHeld ? new FileSystemException(staging) : new IOException(e);
    }
  }
}
