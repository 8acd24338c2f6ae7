package io.replistore.raft.internal.repair;

import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Recognizes a full disk, and its end. */
final class DiskSpace {
  /** The operating system's texts; neither Java nor RocksDB passes all of the error codes on. */
  private static final List<String> TEXTS =
      List.of("No space left on device", "Disk quota exceeded", "not enough space on the disk");

  private static final int PROBE_BYTES = 1 << 20;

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
    File file = directory.toFile();
    return failure.getCause() != null
        && file.getTotalSpace() > 0
        && file.getUsableSpace() < PROBE_BYTES;
  }

  /** Writes a file, because the free space does not show a user's quota. */
  static boolean isAvailable(Path directory) {
    try (FileChannel file =
        FileChannel.open(
            directory.resolve("space.tmp"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      ByteBuffer bytes = ByteBuffer.allocate(PROBE_BYTES);
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(false);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
