package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An exclusive lock on a data directory, both within this JVM and across processes.
 *
 * <p>A process loses the JDK's lock on a file as soon as it closes any descriptor for that file, as
 * an archiver in the application does. So a {@link DescriptorLock} covers the file, where there is
 * one. The two kinds conflict even within a process, which leaves the first byte to the JDK.
 *
 * <p>For the same reason, a rejected caller must never open the file that excludes other processes.
 * A second file is checked first: the JVM tracks its own file locks across all class loaders.
 */
record DirectoryLock(Path root, FileChannel processes, DescriptorLock descriptor, FileChannel jvm)
    implements AutoCloseable {
  private static final Log log = Slf4jLog.of(DirectoryLock.class);

  /** Locked against other processes. */
  static final String PROCESSES = "LOCK";

  /** Locked against the rest of this JVM. */
  static final String JVM = "LOCK.jvm";

  /**
   * Locks {@code root}.
   *
   * @throws DataDirectoryInUseException if it is already locked
   */
  static DirectoryLock take(Path root) throws IOException {
    FileChannel jvm = open(root.resolve(JVM));
    try {
      // Shared, so other processes do not conflict. Within a JVM, even shared locks are exclusive.
      lock(root, jvm, 0, Long.MAX_VALUE, true);
      var lock = new DirectoryLock(root, open(root.resolve(PROCESSES)), new DescriptorLock(), jvm);
      lock.excludeProcesses();
      return lock;
    } catch (IOException | RuntimeException | Error e) {
      jvm.close();
      throw e;
    }
  }

  private void excludeProcesses() throws IOException {
    try {
      lock(root, processes, 0, 1, false);
      if (DescriptorLock.isUnavailable() || !descriptor.tryLock(root.resolve(PROCESSES), 1)) {
        // This also tells a holder from a file system that rejects the other kind of lock.
        lock(root, processes, 1, Long.MAX_VALUE - 1, false);
        log.debug("the lock ends if this process opens and closes its file path={}", root);
      }
    } catch (IOException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(
        PrivateFiles.createFile(file), StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static void lock(Path root, FileChannel file, long start, long size, boolean isShared)
      throws IOException {
    try {
      if (file.tryLock(start, size, isShared) != null) {
        return;
      }
    } catch (OverlappingFileLockException e) {
      // This JVM already holds the lock.
    }
    throw new DataDirectoryInUseException(root);
  }

  /** Releases the lock. Idempotent. */
  @Override
  public void close() {
    try (jvm;
        processes) {
      descriptor.close();
    } catch (IOException e) {
      log.warn("cannot release the lock of the data directory path={}", root, e);
    }
  }
}
