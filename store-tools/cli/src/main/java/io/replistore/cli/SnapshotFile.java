package io.replistore.cli;

import static io.replistore.cli.MalformedException.check;

import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.api.error.StorageException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Opens an etcd snapshot that is plain, or compressed with gzip or zip. The content decides, not
 * the name. A database needs random access, so a compressed one is unpacked into a temporary file.
 */
final class SnapshotFile {
  private static final short GZIP_MAGIC = (short) 0x8b1f;
  private static final int ZIP_MAGIC = 0x04034b50;
  private static final int CHUNK_BYTES = 64 << 10;

  private SnapshotFile() {}

  /** Whether {@code file} begins like a database, or is compressed. */
  static boolean isSnapshot(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (RandomFile in = RandomFile.open(file)) {
      return BoltReader.isDatabase(in) || isGzip(in) || isZip(in);
    }
  }

  private static boolean isGzip(RandomFile file) {
    return file.size() >= Short.BYTES && file.read(0, Short.BYTES).getShort() == GZIP_MAGIC;
  }

  private static boolean isZip(RandomFile file) {
    return file.size() >= Integer.BYTES && file.read(0, Integer.BYTES).getInt() == ZIP_MAGIC;
  }

  /** Opens the database in {@code file}. */
  static RandomFile open(Path file) {
    try (RandomFile in = RandomFile.open(file)) {
      return isGzip(in) || isZip(in) ? unpack(file, isZip(in)) : RandomFile.open(file);
    }
  }

  private static RandomFile unpack(Path file, boolean isZip) {
    RandomFile database = RandomFile.temporary();
    try {
      if (isZip) {
        unzip(file, database);
      } else {
        gunzip(file, database);
      }
      return database;
    } catch (IOException e) {
      database.close();
      throw failure(file, e);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private static RuntimeException failure(Path file, IOException cause) {
    if (cause instanceof EOFException || cause instanceof ZipException) {
      Problem problem = cause instanceof EOFException ? Problem.CUT_OFF : Problem.CHANGED;
      return new InvalidBackupException(
          file.toString(), problem, "it cannot be unpacked; copy it again", cause);
    }
    return new StorageException("cannot read " + file, cause);
  }

  private static void gunzip(Path file, RandomFile database) throws IOException {
    try (InputStream packed = Files.newInputStream(file);
        InputStream in = new GZIPInputStream(packed, CHUNK_BYTES)) {
      copy(file, in, database);
    }
  }

  private static void unzip(Path file, RandomFile database) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      List<? extends ZipEntry> entries = zip.stream().filter(one -> !one.isDirectory()).toList();
      if (entries.size() != 1) {
        throw new InvalidBackupException(
            file.toString(),
            Problem.NO_BACKUP,
            "it is a zip archive of " + entries.size() + " files, not of one; unpack it first");
      }
      ZipEntry entry = entries.getFirst();
      // ZipFile does not verify the CRC, and a copy of member/snap/db has no digest of its own.
      try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
        copy(file, in, database);
        check(in.getChecksum().getValue() == entry.getCrc(), "its CRC does not match");
      }
    }
  }

  private static void copy(Path file, InputStream in, RandomFile database) throws IOException {
    byte[] chunk = new byte[CHUNK_BYTES];
    int length = in.readNBytes(chunk, 0, CHUNK_BYTES);
    database.append(ByteBuffer.wrap(chunk, 0, length));
    // Checked first, so that a wrong file does not fill the disk.
    if (!BoltReader.isDatabase(database)) {
      throw new InvalidBackupException(
          file.toString(),
          Problem.NO_BACKUP,
          "it is compressed, and its content is not an etcd snapshot; unpack it first");
    }
    while ((length = in.readNBytes(chunk, 0, CHUNK_BYTES)) > 0) {
      database.append(ByteBuffer.wrap(chunk, 0, length));
    }
  }
}
