package io.replistore.core.internal.store.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Restricts new files and directories to their owner, on file systems with POSIX permissions. The
 * mode is set at creation: no other user can open the file first, and network shares that reject
 * {@code chmod} still work.
 */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** The attributes with which to create {@code file}. */
  public static FileAttribute<?>[] file(Path file) {
    return attributes(file, "rw-------");
  }

  /**
   * Durably creates {@code directory} unless it exists. Missing parents get default permissions,
   * because other users may need them.
   */
  public static void createDirectory(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      DurableFiles.createDirectories(parent);
      Files.createDirectories(directory, attributes(directory, "rwx------"));
      DurableFiles.syncDirectory(parent);
    }
  }

  private static FileAttribute<?>[] attributes(Path path, String mode) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }
}
