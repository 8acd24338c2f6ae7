package io.replistore.core.internal.store.storage.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.error.CorruptionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Verifies a database's write-ahead files and manifest before RocksDB reads them. RocksDB trusts a
 * record's header before verifying the checksum: its reader loops forever on some damaged types,
 * and takes a damaged length near the end for an interrupted write, dropping the records that
 * follow.
 *
 * <p>The files consist of 32 KiB blocks, and no record crosses a block boundary:
 *
 * <pre>
 * masked CRC-32C of type and content(4) length(2) type(1) content
 * </pre>
 */
public final class RecordFiles {
  private static final int BLOCK_BYTES = 32 * 1024;
  private static final int LENGTH_OFFSET = 4;
  private static final int TYPE_OFFSET = 6;
  private static final int HEADER_BYTES = 7;

  /** Higher types belong to recycled or compressed files, which our options never produce. */
  private static final int TYPE_MAX = 4;

  private static final int CHECKSUM_MASK = 0xa282ead8;

  private RecordFiles() {}

  /**
   * Verifies the closed database in {@code directory}. An incomplete last record is accepted, and
   * missing files are left for RocksDB to report.
   *
   * @throws CorruptionException if a record is damaged
   * @throws io.replistore.api.error.StorageException if a file cannot be read
   */
  public static void check(Path directory) {
    try {
      List<Path> files = new ArrayList<>(writeAheadFiles(directory));
      files.addAll(currentManifest(directory));
      for (Path file : files) {
        List<Long> damaged;
        try {
          damaged = damagedRecords(file);
        } catch (NoSuchFileException e) {
          // Another holder of the database has deleted the file, and RocksDB reports that lock.
          continue;
        }
        if (!damaged.isEmpty()) {
          throw new CorruptionException(
              "the storage is corrupt: the record at byte " + damaged.getFirst() + " of " + file);
        }
      }
    } catch (IOException e) {
      throw RocksDbFailures.of(directory, e);
    }
  }

  /**
   * Overwrites each damaged write-ahead record and the rest of its block with zeros, which RocksDB
   * skips. This destroys data, so {@code directory} must be a copy.
   */
  public static void eraseDamaged(Path directory) throws IOException {
    for (Path file : writeAheadFiles(directory)) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        for (long offset : damagedRecords(file)) {
          ByteBuffer zeros = ByteBuffer.allocate(BLOCK_BYTES - (int) (offset % BLOCK_BYTES));
          while (zeros.hasRemaining()) {
            channel.write(zeros, offset + zeros.position());
          }
        }
      }
    }
  }

  private static List<Path> writeAheadFiles(Path directory) throws IOException {
    return filesNamed(directory, "[0-9]+\\.log");
  }

  /** A crash may leave other manifests behind, which RocksDB does not read. */
  private static List<Path> currentManifest(Path directory) throws IOException {
    Path current = directory.resolve("CURRENT");
    String name = Files.isRegularFile(current) ? Files.readString(current, ISO_8859_1).strip() : "";
    return name.matches("MANIFEST-[0-9]+") ? filesNamed(directory, name) : List.of();
  }

  private static List<Path> filesNamed(Path directory, String pattern) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> String.valueOf(file.getFileName()).matches(pattern))
          .filter(Files::isRegularFile)
          .toList();
    }
  }

  /** The offset of the first damaged record in each block that has one. */
  private static List<Long> damagedRecords(Path file) throws IOException {
    List<Long> offsets = new ArrayList<>();
    byte[] bytes = new byte[BLOCK_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      int length = BLOCK_BYTES;
      for (long start = 0; length == BLOCK_BYTES; start += BLOCK_BYTES) {
        length = in.readNBytes(bytes, 0, BLOCK_BYTES);
        int at = firstDamaged(ByteBuffer.wrap(bytes, 0, length).order(ByteOrder.LITTLE_ENDIAN));
        if (at >= 0) {
          offsets.add(start + at);
        }
      }
    }
    return offsets;
  }

  /** The position of the first damaged record in {@code block}; -1 if there is none. */
  private static int firstDamaged(ByteBuffer block) {
    int at = 0;
    while (at + HEADER_BYTES <= block.limit()) {
      int length = Short.toUnsignedInt(block.getShort(at + LENGTH_OFFSET));
      int type = Byte.toUnsignedInt(block.get(at + TYPE_OFFSET));
      int end = at + HEADER_BYTES + length;
      if (type == 0 && length == 0) {
        return -1; // Space that was allocated but never written.
      }
      if (type > TYPE_MAX) {
        return at;
      }
      if (end > block.limit()) {
        return block.limit() == BLOCK_BYTES || isCompleteButShorter(block, at) ? at : -1;
      }
      CRC32C checksum = new CRC32C();
      checksum.update(block.slice(at + TYPE_OFFSET, 1 + length));
      if (masked(checksum) != block.getInt(at)) {
        return at;
      }
      at = end;
    }
    return -1;
  }

  /** Distinguishes a damaged length from an interrupted write, whose checksum matches nowhere. */
  private static boolean isCompleteButShorter(ByteBuffer block, int at) {
    CRC32C checksum = new CRC32C();
    for (int next = at + TYPE_OFFSET; next < block.limit(); next++) {
      checksum.update(block.get(next));
      if (masked(checksum) == block.getInt(at)) {
        return true;
      }
    }
    return false;
  }

  private static int masked(CRC32C checksum) {
    return Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK;
  }
}
