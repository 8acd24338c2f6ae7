package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;

/** The free space of a volume. The simulator replaces {@link #of} and {@link #sizeOf}. */
public final class FreeSpace {
  private static final int PROBE_BYTES = 1 << 20;
  private static final int BLOCK_BYTES = 8 << 10;

  /** The operating system's texts; neither Java nor RocksDB passes all of the error codes on. */
  private static final List<String> TEXTS =
      List.of("No space left on device", "Disk quota exceeded", "not enough space on the disk");

  private FreeSpace() {}

  /**
   * The bytes that can be written in {@code directory}; empty if unknown. A report of 0 is tested,
   * because some file systems always report that, and root may write beyond it.
   */
  public static OptionalLong of(Path directory) {
    File file = directory.toFile();
    long free = file.getUsableSpace();
    boolean isPlausible =
        free >= 0
            && file.getTotalSpace() >= Math.max(1, free)
            && (free > 0 || !accepts(directory, BLOCK_BYTES, false));
    return isPlausible ? OptionalLong.of(free) : OptionalLong.empty();
  }

  /** The size of the volume of {@code directory}, without the blocks that only root may use. */
  public static OptionalLong sizeOf(Path directory) {
    File file = directory.toFile();
    long size = file.getTotalSpace() - (file.getFreeSpace() - file.getUsableSpace());
    return size > 0 ? OptionalLong.of(size) : OptionalLong.empty();
  }

  /** Whether the volume reports too little space for {@link #isAvailable}. */
  public static boolean isExhausted(Path directory) {
    return of(directory).orElse(PROBE_BYTES) < PROBE_BYTES;
  }

  /** Writes a file, because the free space does not show a user's quota. */
  public static boolean isAvailable(Path directory) {
    return accepts(directory, PROBE_BYTES, true);
  }

  private static boolean accepts(Path directory, int size, boolean syncs) {
    try (FileChannel file =
        FileChannel.open(
            directory.resolve("space.tmp"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      ByteBuffer bytes = ByteBuffer.allocate(size);
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      if (syncs) {
        file.force(false);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Whether {@code failure} is that of a full disk. After a write that failed for another reason,
   * the disk may silently lack data. The free space decides if the texts are translated.
   */
  public static boolean isFullDisk(StoreException failure, Path directory) {
    return failure.getClass() == StorageException.class
        && (isReportedFull(failure) || (failure.getCause() != null && isExhausted(directory)));
  }

  static boolean isReportedFull(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (TEXTS.stream().anyMatch(String.valueOf(cause.getMessage())::contains)) {
        return true;
      }
    }
    return false;
  }
}
