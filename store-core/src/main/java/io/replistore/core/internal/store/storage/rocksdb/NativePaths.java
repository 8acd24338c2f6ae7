package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.api.error.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Spells paths so that RocksDB finds the same files as Java. Every path passed to RocksDB must come
 * from here.
 *
 * <p>RocksDB receives paths in JNI's modified UTF-8. That encoding differs from the name on disk
 * for characters beyond U+FFFF, such as emoji, and for all non-ASCII characters if the locale is
 * not UTF-8. Windows converts the name back correctly. On Linux, such a directory is opened and
 * reached through {@code /proc/self/fd}, which needs no file that a cleanup job could delete.
 */
public final class NativePaths {
  private static final Path PROCESS = Path.of("/proc/self");
  private static final boolean IS_WINDOWS = System.getProperty("os.name", "").startsWith("Windows");
  private static final boolean IS_UTF8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));

  /** An offset that no other descriptor of a directory is expected to have. */
  private static final long MARK = 0x4000_0000L + (System.nanoTime() & 0x3fff_ffffL);

  /**
   * One for each directory. Never closed: a reused descriptor number would lead a database that is
   * still open to another directory.
   */
  private static final List<Alias> aliases = new ArrayList<>();

  private record Alias(FileChannel directory, Path path) {}

  private NativePaths() {}

  /**
   * The name of {@code path} for RocksDB. Its last element with special characters must be an
   * existing directory.
   *
   * @throws StorageException if there is no such name on this system
   */
  public static String of(Path path) {
    try {
      return spell(path, PROCESS).toString();
    } catch (IOException e) {
      throw new StorageException("the path cannot be used: " + path, e);
    }
  }

  /** Throws if RocksDB cannot reach the existing {@code directory} on this system. */
  public static void check(Path directory) throws IOException {
    spell(directory, PROCESS);
  }

  static Path spell(Path path, Path process) throws IOException {
    Path rest = path.getFileSystem().getPath("");
    for (Path at = path; at != null && at.getFileName() != null; at = at.getParent()) {
      if (!survivesJni(at.getFileName().toString())) {
        return alias(at, process).resolve(rest);
      }
      rest = at.getFileName().resolve(rest);
    }
    return path;
  }

  private static boolean survivesJni(String name) {
    return IS_WINDOWS
        || name.chars().allMatch(c -> c < 0x80 || (IS_UTF8 && !Character.isSurrogate((char) c)));
  }

  private static synchronized Path alias(Path directory, Path process) throws IOException {
    if (!Files.isDirectory(process.resolve("fdinfo"))) {
      throw unreachable(directory);
    }
    for (Alias known : aliases) {
      if (Files.isSameFile(known.path, directory)) {
        return known.path;
      }
    }
    FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ);
    try {
      // Java does not reveal the descriptor's number, and other threads may have the directory
      // open.
      channel.position(MARK);
      Path path = findMarked(directory, process);
      aliases.add(new Alias(channel, path));
      return path;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static Path findMarked(Path directory, Path process) throws IOException {
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path descriptor : descriptors) {
        Path info = process.resolve("fdinfo").resolve(descriptor.getFileName());
        if (isMarked(descriptor, info, directory)) {
          return descriptor;
        }
      }
    }
    throw unreachable(directory);
  }

  private static boolean isMarked(Path descriptor, Path info, Path directory) {
    try {
      return Files.readAllLines(info).contains("pos:\t" + MARK)
          && Files.isSameFile(descriptor, directory);
    } catch (IOException e) {
      return false; // Another thread has just closed the descriptor.
    }
  }

  private static IOException unreachable(Path directory) {
    return new IOException(
        "on this system RocksDB cannot open files below \""
            + directory
            + "\", because of the characters in that name; choose an ASCII path, or use a symbolic"
            + " link with one");
  }
}
