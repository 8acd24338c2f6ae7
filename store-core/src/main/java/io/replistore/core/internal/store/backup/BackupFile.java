package io.replistore.core.internal.store.backup;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Replaces a file atomically. The content is written to a temporary file ending in {@code .part},
 * which is renamed once complete. Only the owner can read it, because backups hold password hashes.
 */
public final class BackupFile {
  /** The suffix of an incomplete file. */
  public static final String UNFINISHED = ".part";

  /**
   * Matches only our incomplete files. Other files, such as downloads, may have the same suffix.
   */
  private static final String UNFINISHED_GLOB =
      "*.????????-????-????-????-????????????" + UNFINISHED;

  /**
   * A file that was not modified for this long is considered abandoned. A writer that was paused
   * for longer finds its file deleted when it finishes, and fails.
   */
  private static final Duration ABANDONED_AFTER = Duration.ofMinutes(15);

  private BackupFile() {}

  /** Writes the content of a file. */
  @FunctionalInterface
  public interface Content<T> {
    /** Writes the content to {@code out}, which the caller closes. */
    T writeTo(OutputStream out) throws IOException;
  }

  /** Writes {@code content} to {@code file} and returns once it is durable. */
  public static <T> T write(Path file, Content<T> content) throws IOException {
    return write(file, content, DurableFiles::syncDirectory);
  }

  static <T> T write(Path file, Content<T> content, DurableFiles.Sync sync) throws IOException {
    Path directory =
        Objects.requireNonNull(file.toAbsolutePath().getParent(), "the file is a root directory");
    boolean canSync = canSync(directory, sync);
    Path part = directory.resolve(file.getFileName() + "." + UUID.randomUUID() + UNFINISHED);
    try {
      T result;
      try (FileChannel channel =
          FileChannel.open(
              part,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              PrivateFiles.ofBackup(part))) {
        result = content.writeTo(new SyncedOutput(channel));
        channel.force(true);
      }
      FileRetries.SYSTEM.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      try {
        sync.accept(directory); // Even if it failed before, which may have been transient.
      } catch (IOException e) {
        if (canSync) {
          throw e;
        }
      }
      return result;
    } finally {
      FileRetries.SYSTEM.delete(part);
    }
  }

  /**
   * Some network shares always reject a directory fsync. Backups to them are written without it.
   */
  private static boolean canSync(Path directory, DurableFiles.Sync sync) {
    try {
      sync.accept(directory);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Deletes the incomplete files that killed processes left in {@code directory}. */
  public static void deleteAbandoned(Path directory) throws IOException {
    Instant limit = Instant.now().minus(ABANDONED_AFTER);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, UNFINISHED_GLOB)) {
      for (Path file : files) {
        if (isOlder(file, limit)) {
          FileRetries.SYSTEM.delete(file);
        }
      }
    }
  }

  private static boolean isOlder(Path file, Instant limit) throws IOException {
    try {
      return Files.getLastModifiedTime(file).toInstant().isBefore(limit);
    } catch (NoSuchFileException e) {
      return false; // Another writer has just completed it.
    }
  }
}
