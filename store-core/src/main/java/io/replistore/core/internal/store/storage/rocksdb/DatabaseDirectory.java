package io.replistore.core.internal.store.storage.rocksdb;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * The locked directory of one storage. The directory contains the database and, during a restore,
 * the new or the old database as well. A crash leaves one of the following states, and the next
 * {@link #open} completes or rolls back the restore:
 *
 * <pre>
 * db                 at rest
 * db db.new the new database is being built: db.new is deleted
 *     db.new db.old  between the two renames:      the second is done
 * db db.old the old database is being deleted: db.old is deleted
 * </pre>
 *
 * <p>Each rename is made durable before the next step, so no other state is possible. In addition,
 * {@code db.runs} holds files that were not yet ingested; the next {@link #open} deletes that
 * directory.
 */
final class DatabaseDirectory implements AutoCloseable {
  private static final Log log = Slf4jLog.of(DatabaseDirectory.class);
  private static final String TABLE_FILE_SUFFIX = ".sst";

  private final Path root;
  private final Path live;
  private final Path next;
  private final Path last;
  private final Path runs;
  private final FileChannel lockFile;

  private DatabaseDirectory(Path root, FileChannel lockFile) {
    this.root = root;
    this.live = root.resolve("db");
    this.next = root.resolve("db.new");
    this.last = root.resolve("db.old");
    this.runs = root.resolve("db.runs");
    this.lockFile = lockFile;
  }

  /**
   * Creates {@code root} if necessary, locks it, and recovers from a crash.
   *
   * @throws DataDirectoryInUseException if another storage in this or another process holds the
   *     lock
   */
  static DatabaseDirectory open(Path root) throws IOException {
    DurableFiles.createDirectories(root);
    FileChannel lockFile = lock(root);
    try {
      DatabaseDirectory directory = new DatabaseDirectory(root, lockFile);
      directory.recover();
      return directory;
    } catch (IOException | RuntimeException | Error e) {
      lockFile.close();
      throw e;
    }
  }

  /**
   * RocksDB has its own lock, but its lock file is inside the directory that a restore replaces.
   */
  private static FileChannel lock(Path root) throws IOException {
    FileChannel channel =
        FileChannel.open(root.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!tryLock(channel)) {
        throw new DataDirectoryInUseException(root);
      }
      return channel;
    } catch (IOException | RuntimeException | Error e) {
      channel.close();
      throw e;
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      @Nullable FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  private void recover() throws IOException {
    if (!Files.exists(live) && Files.exists(last)) {
      move(Files.exists(next) ? next : last, live);
    }
    DurableFiles.deleteTree(next);
    DurableFiles.deleteTree(last);
    DurableFiles.deleteTree(runs);
    PrivateFiles.createDirectory(live);
    DurableFiles.syncDirectory(root);
  }

  Path root() {
    return root;
  }

  Path live() {
    return live;
  }

  /** Where {@link #stage} puts the next database. */
  Path next() {
    return next;
  }

  /** A path for a table file that is not yet ingested. The file is discarded after a crash. */
  Path newRunFile() throws IOException {
    PrivateFiles.createDirectory(runs);
    return runs.resolve(UUID.randomUUID() + TABLE_FILE_SUFFIX);
  }

  /**
   * Deletes the remaining files of a run, and the directory once it is empty. The next {@link
   * #open} deletes whatever cannot be deleted now.
   */
  void deleteRun(List<Path> files) {
    try {
      for (Path file : files) {
        FileRetries.SYSTEM.delete(file);
      }
      Files.deleteIfExists(runs); // No retries: the directory may hold the files of another run.
    } catch (IOException e) {
      log.debug(
          "cannot delete temporary table files; will retry at the next start path={}", runs, e);
    }
  }

  /** Whether nothing was ever made durable in {@link #live}. */
  boolean isNew() throws IOException {
    try (Stream<Path> files = Files.list(live)) {
      return files.noneMatch(DatabaseDirectory::isOfDatabase);
    }
  }

  private static boolean isOfDatabase(Path file) {
    return isTable(file) || file.endsWith("CURRENT");
  }

  /** Builds the next database from the files of {@code checkpoint}, without modifying them. */
  void stage(Path checkpoint) throws IOException {
    DurableFiles.deleteTree(next);
    PrivateFiles.createDirectory(next);
    try (Stream<Path> files = Files.list(checkpoint)) {
      for (Path file : files.toList()) {
        linkOrCopy(file, next.resolve(file.getFileName()));
      }
    }
  }

  /**
   * Table files are immutable and can be hard-linked. Other files are modified, so they are copied.
   */
  private static void linkOrCopy(Path from, Path to) throws IOException {
    if (isTable(from)) {
      try {
        Files.createLink(to, from);
        return;
      } catch (FileSystemException | UnsupportedOperationException e) {
        // A different file system, or one without hard links: fall back to copying.
      }
    }
    Files.copy(from, to);
  }

  /**
   * Verifies the block checksums of all table files in {@code directory}. The verification can take
   * minutes, and so checks for interruption before each file.
   */
  static void verifyTables(Path directory) throws IOException, RocksDBException {
    try (Stream<Path> files = Files.list(directory);
        Options options = new Options()) {
      for (Path file : files.filter(DatabaseDirectory::isTable).toList()) {
        if (Thread.currentThread().isInterrupted()) {
          throw new ClosedByInterruptException();
        }
        try (SstFileReader reader = new SstFileReader(options)) {
          reader.open(NativePaths.of(file));
          reader.verifyChecksum();
        }
      }
    }
  }

  private static boolean isTable(Path file) {
    return file.toString().endsWith(TABLE_FILE_SUFFIX);
  }

  /** Replaces the live database with the staged database. Neither may be open. */
  void swap() throws IOException {
    DurableFiles.syncTree(next);
    move(live, last);
    move(next, live);
    DurableFiles.deleteTree(last);
  }

  private void move(Path from, Path to) throws IOException {
    FileRetries.SYSTEM.move(from, to, ATOMIC_MOVE);
    DurableFiles.syncDirectory(root);
  }

  /** Releases the lock. */
  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
