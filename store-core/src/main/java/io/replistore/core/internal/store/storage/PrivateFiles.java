package io.replistore.core.internal.store.storage;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.ToIntFunction;

/**
 * Creates files and directories that other users cannot access, on file systems with POSIX
 * permissions. Directories are the boundary, because RocksDB and sofa-jraft create their files
 * according to the umask. The mode is set at creation: no other user can open the file first, and
 * network shares that reject {@code chmod} still work.
 *
 * <p>A data directory can be shared with a group, as is the volume of a pod whose user ID changes.
 * New entries then get the group's access of their parent, within the umask. Backups never do.
 */
public final class PrivateFiles {
  private static final int OWNER = 0700;
  private static final int GROUP = 0070;
  private static final int OTHERS = 0007;
  private static final int GROUP_WRITE = 0020;
  private static final int NOT_EXECUTABLE = 0666;
  private static final int STICKY = 01000;
  private static final int SETGID = 02000;

  /** Unlike the POSIX view, this attribute includes the setgid bit, which a change must keep. */
  private static final String MODE = "unix:mode";

  private PrivateFiles() {}

  /** Durably creates a data directory, unless it exists. */
  public static void createDataDirectory(Path directory) throws IOException {
    createWithParents(
        directory,
        parent -> {
          int mode = modeOf(parent);
          return isShared(mode) ? OWNER | (mode & GROUP) : OWNER;
        });
  }

  /** Durably creates a directory for backups, unless it exists. */
  public static void createBackupDirectory(Path directory) throws IOException {
    createWithParents(directory, _ -> OWNER);
  }

  /** Missing parents get default permissions, because other users may need them. */
  private static void createWithParents(Path directory, ToIntFunction<Path> modeIn)
      throws IOException {
    Path absolute = directory.toAbsolutePath();
    DurableFiles.createDirectories(
        absolute,
        missing -> {
          if (missing.equals(absolute)) {
            createDirectory(missing, modeIn.applyAsInt(missing.resolveSibling("")));
          } else {
            Files.createDirectories(missing);
          }
        },
        DurableFiles::syncDirectory);
  }

  /** The attributes with which to create the backup {@code file}. */
  public static FileAttribute<?>[] ofBackup(Path file) {
    return attributes(file, OWNER & NOT_EXECUTABLE);
  }

  /**
   * Creates {@code directory} inside a data directory, unless it exists. Creates no parents: a data
   * directory that was deleted must not come back.
   */
  public static Path createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectory(directory, modeIn(directory.resolveSibling("")));
    }
    return directory;
  }

  private static void createDirectory(Path directory, int mode) throws IOException {
    try {
      Files.createDirectory(directory, attributes(directory, mode));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
    }
  }

  /** Creates a directory with a new name in {@code parent}, which is inside a data directory. */
  public static Path createUniqueDirectory(Path parent) throws IOException {
    return Files.createTempDirectory(parent, "", attributes(parent, modeIn(parent)));
  }

  /** Creates an empty {@code file} inside a data directory. Does not open one that exists. */
  public static Path createFile(Path file) throws IOException {
    try {
      int mode = modeIn(file.resolveSibling("")) & NOT_EXECUTABLE;
      return Files.createFile(file, attributes(file, mode));
    } catch (FileAlreadyExistsException e) {
      return file;
    }
  }

  /**
   * Removes the access of others from {@code path}, if it exists, and keeps that of its group.
   *
   * @throws IOException if another user owns it, or its file system rejects the change
   */
  public static void closeToOthers(Path path) throws IOException {
    int mode = modeOf(path);
    if ((mode & OTHERS) != 0) {
      Files.setAttribute(path, MODE, mode & ~OTHERS);
    }
  }

  /**
   * The mode of a new entry of {@code parent}. The group of a plain {@code mkdir}, with mode 755,
   * gets nothing. A group that can already read the data keeps its access: the lock file shows
   * that, because it is as old as the data and is never replaced.
   */
  private static int modeIn(Path parent) {
    int mode = modeOf(parent);
    boolean hasGroup =
        isShared(mode) || (mode & OTHERS) == 0 || (modeOf(parent.resolve("LOCK")) & GROUP) != 0;
    return hasGroup ? OWNER | (mode & GROUP) : OWNER;
  }

  /** The sticky bit marks a directory for unrelated users, such as the temporary directory. */
  private static boolean isShared(int mode) {
    return (mode & SETGID) != 0 || (mode & (GROUP_WRITE | STICKY)) == GROUP_WRITE;
  }

  /** 0 if {@code path} is missing, or its file system has no modes. */
  private static int modeOf(Path path) {
    try {
      return (Integer) Files.getAttribute(path, MODE);
    } catch (IOException | UnsupportedOperationException e) {
      return 0;
    }
  }

  private static FileAttribute<?>[] attributes(Path path, int mode) {
    if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return new FileAttribute<?>[0];
    }
    StringBuilder text = new StringBuilder("rwxrwxrwx");
    for (int at = 0; at < text.length(); at++) {
      if ((mode & (0400 >> at)) == 0) {
        text.setCharAt(at, '-');
      }
    }
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text.toString()))
    };
  }
}
