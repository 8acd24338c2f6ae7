package io.replistore.core.internal.store.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** File operations that survive a power failure. */
public final class DurableFiles {
  static final boolean WINDOWS =
      System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");

  private DurableFiles() {}

  /** Fsyncs the content of {@code file}. Its name is durable only once the directory is synced. */
  public static void syncFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /**
   * Fsyncs {@code directory}, making the creation, renaming and deletion of its entries durable.
   */
  public static void syncDirectory(Path directory) throws IOException {
    if (WINDOWS) {
      // Windows cannot open a directory for fsync, and its file system keeps the entries durable
      // itself.
      return;
    }
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Makes the name of an existing directory durable. Its parent may belong to another user or be
   * read-only, so a failure is ignored.
   */
  public static void syncNameIfPossible(Path directory) {
    Path parent = directory.toAbsolutePath().getParent();
    try {
      if (parent != null) {
        syncDirectory(parent);
      }
    } catch (IOException e) {
      // A parent that this program has written to can normally be synced.
    }
  }

  /** Durably creates {@code directory} and any missing parents, inside a data directory. */
  public static void createDirectories(Path directory) throws IOException {
    createDirectories(
        directory.toAbsolutePath(), PrivateFiles::createDirectory, DurableFiles::syncDirectory);
  }

  /** Fsyncs a directory. */
  @FunctionalInterface
  public interface Sync {
    void accept(Path directory) throws IOException;
  }

  /** Creates one directory. */
  @FunctionalInterface
  interface Creation {
    void create(Path directory) throws IOException;
  }

  static void createDirectories(Path directory, Creation creation, Sync sync) throws IOException {
    Path parent = directory.getParent();
    if (parent == null || Files.isDirectory(directory)) {
      return;
    }
    createDirectories(parent, creation, sync);
    creation.create(directory);
    sync.accept(parent);
  }

  /**
   * Replaces {@code file} atomically: even after a power failure the file has the old or the new
   * content.
   */
  public static void replace(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    Files.write(PrivateFiles.createFile(temporary), content);
    syncFile(temporary);
    FileRetries.SYSTEM.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent(), "a parent directory"));
  }

  /** Makes the directory {@code root}, its content, and its own name durable. */
  public static void syncTree(Path root) throws IOException {
    for (Path path : walk(root)) {
      if (Files.isDirectory(path)) {
        syncDirectory(path);
      } else {
        syncFile(path);
      }
    }
    syncDirectory(Objects.requireNonNull(root.toAbsolutePath().getParent(), "a parent directory"));
  }

  /** Deletes {@code root} and its content; does nothing if {@code root} is missing. */
  public static void deleteTree(Path root) throws IOException {
    deleteTree(root, FileRetries.SYSTEM);
  }

  /** Like {@link #deleteTree(Path)}, with the given retries for each file. */
  public static void deleteTree(Path root, FileRetries retries) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    for (Path path : walk(root)) {
      retries.delete(path);
    }
  }

  /** Lists {@code root} and everything under it, children before their parent. */
  private static List<Path> walk(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.sorted(Comparator.reverseOrder()).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause(); // For example, a file was deleted concurrently.
    }
  }
}
