package io.replistore.raft.internal.control.repair;

import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.io.disk.FreeSpace;
import java.nio.file.Path;
import java.util.List;

/** Recognizes a full disk. */
final class DiskSpace {
  /** The operating system's texts; neither Java nor RocksDB passes all of the error codes on. */
  private static final List<String> TEXTS =
      List.of("No space left on device", "Disk quota exceeded", "not enough space on the disk");

  private DiskSpace() {}

  /**
   * Whether {@code failure} is that of a full disk. After a write that failed for another reason,
   * the disk may silently lack data. The free space decides if the texts are translated.
   */
  static boolean isCauseOf(StoreException failure, Path directory) {
    if (failure.getClass() != StorageException.class) {
      return false;
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (TEXTS.stream().anyMatch(String.valueOf(cause.getMessage())::contains)) {
        return true;
      }
    }
    return failure.getCause() != null && FreeSpace.isExhausted(directory);
  }
}
