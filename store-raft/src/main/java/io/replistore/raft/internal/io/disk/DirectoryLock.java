package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.DataDirectoryInUseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An exclusive lock on a data directory, both within this JVM and across processes.
 *
 * <p>A process loses its lock on a file as soon as it closes any descriptor for that file. A
 * rejected caller must therefore never open the file that excludes other processes. A second file
 * is checked first: the JVM tracks its own file locks across all class loaders.
 */
record DirectoryLock(Path root, FileChannel processes, FileChannel jvm) implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DirectoryLock.class);

  /** Locked against other processes. */
  static final String PROCESSES = "LOCK";

  /** Locked against the rest of this JVM. */
  private static final String JVM = "LOCK.jvm";

  /**
   * Locks {@code root}.
   *
   * @throws DataDirectoryInUseException if it is already locked
   */
  static DirectoryLock take(Path root) throws IOException {
    // Shared, so other processes do not conflict. Within a JVM, even shared locks are exclusive.
    FileChannel jvm = lock(root, JVM, true);
    try {
      return new DirectoryLock(root, lock(root, PROCESSES, false), jvm);
    } catch (IOException | RuntimeException | Error e) {
      jvm.close();
      throw e;
    }
  }

  private static FileChannel lock(Path root, String name, boolean shared) throws IOException {
    FileChannel channel =
        FileChannel.open(
            root.resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    boolean isLocked = false;
    try {
      isLocked = channel.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException e) {
      // This JVM already holds the lock.
    } finally {
      if (!isLocked) {
        channel.close();
      }
    }
    if (!isLocked) {
      throw new DataDirectoryInUseException(root);
    }
    return channel;
  }

  /** Releases the lock. Idempotent. */
  @Override
  public void close() {
    try (jvm) {
      processes.close();
    } catch (IOException e) {
      log.warn("cannot release the lock of the data directory path={}", root, e);
    }
  }
}
