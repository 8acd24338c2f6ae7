package io.replistore.simulator.device;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * The size of a {@link Drive}, and the space that its files take. Only the files that grow with the
 * data count. The others contain real times and addresses, so their sizes differ between runs of a
 * seed.
 */
final class Volume {
  private static final String RESERVE = "RESERVE";
  private static final int BLOCK_BYTES = 4096;

  private final Path root;
  private final long sizeBytes;
  private final long foreignBytes;

  /** The last measurement, plus the appends since. */
  private long dataBytes;

  private long reserveBytes;

  /** {@code foreignBytes} of {@code sizeBytes} are taken by other programs. */
  Volume(Path root, long sizeBytes, long foreignBytes) {
    this.root = root;
    this.sizeBytes = sizeBytes;
    this.foreignBytes = foreignBytes;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  long freeBytes() {
    measure();
    return estimatedFreeBytes();
  }

  private long estimatedFreeBytes() {
    return Math.max(0, sizeBytes - foreignBytes - dataBytes - reserveBytes);
  }

  /** The size of the tables and write-ahead files. */
  long dataBytes() {
    measure();
    return dataBytes;
  }

  /** Measures only if the estimate suggests it, because every write calls this. */
  boolean isFull() {
    return estimatedFreeBytes() == 0 && freeBytes() == 0;
  }

  void onAppended(long bytes) {
    dataBytes += bytes;
  }

  void measure() {
    dataBytes = 0;
    reserveBytes = 0;
    PageCache.quietly(() -> add(root.toFile(), new HashSet<>()));
  }

  /** Hard links count once. */
  private void add(File file, Set<Object> seen) throws IOException {
    String name = file.getName();
    if (name.equals(RESERVE)) {
      reserveBytes += file.length();
    } else if (name.endsWith(".sst") || name.endsWith(".log")) {
      BasicFileAttributes found = Files.readAttributes(file.toPath(), BasicFileAttributes.class);
      if (seen.add(Objects.requireNonNullElse(found.fileKey(), name + found.size()))) {
        dataBytes += (found.size() / BLOCK_BYTES + 1) * BLOCK_BYTES;
      }
    } else {
      for (File child : Objects.requireNonNullElse(file.listFiles(), new File[0])) {
        add(child, seen);
      }
    }
  }
}
