package io.replistore.raft.internal.io.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Identifies a {@link DirectoryLock} and its holder.
 *
 * @param lock equal only for the same file under the same running kernel. A kernel reuses an inode
 *     number only after every process has closed the file
 * @param process equal for all class loaders of one JVM. Two containers may have the same value
 */
record LockIdentity(String lock, String process) {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  /** The kernel itself keeps the locks of these. On others, a live process can lose its lock. */
  private static final Set<String> LOCAL =
      Set.of("bcachefs", "btrfs", "ext2", "ext3", "ext4", "f2fs", "overlay", "tmpfs", "xfs", "zfs");

  /**
   * The lock that this process holds on {@code root}.
   *
   * @throws IOException if the operating system or the file system provides no such identity
   */
  static LockIdentity of(Path root) throws IOException {
    String boot = bootId();
    String type = fileSystem(root);
    if (!LOCAL.contains(type)) {
      throw new IOException("the file system \"" + type + "\" is not known to be local");
    }
    try {
      // Reading attributes does not open the file, which could release the lock.
      Path file = root.resolve(DirectoryLock.PROCESSES);
      long device = (Long) Files.getAttribute(file, "unix:dev");
      long inode = (Long) Files.getAttribute(file, "unix:ino");
      return new LockIdentity("%s %016x %016x".formatted(boot, device, inode), processId());
    } catch (UnsupportedOperationException e) {
      throw new IOException("the file system has no inode numbers", e);
    }
  }

  private static String bootId() throws IOException {
    String id = Files.isReadable(BOOT_ID) ? Files.readString(BOOT_ID).strip() : "";
    if (id.isEmpty()) {
      throw new IOException("the operating system has no boot ID in " + BOOT_ID);
    }
    return id;
  }

  private static String fileSystem(Path root) throws IOException {
    return Files.getFileStore(root).type();
  }

  private static String processId() {
    ProcessHandle self = ProcessHandle.current();
    return self.pid() + " " + self.info().startInstant().map(String::valueOf).orElse("unknown");
  }
}
