package io.replistore.core;

import io.replistore.api.backup.BackupTarget;
import io.replistore.core.internal.store.backup.BackupFile;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores backups in a directory, which all members may share. It is created if it does not exist.
 * Only their owner can read the files, so all members must run as the same user.
 *
 * <pre>{@code
 * store.maintenance().scheduleBackups(new BackupFolder(Path.of("/backup")), o -> o);
 * }</pre>
 */
public final class BackupFolder implements BackupTarget {
  private final Path directory;

  /** Stores backups in {@code directory}. */
  public BackupFolder(Path directory) {
    this.directory = directory;
  }

  /** The directory that holds the backups. */
  public Path directory() {
    return directory;
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.endsWith(BackupFile.UNFINISHED))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  @Override
  public void write(String name, Content content) throws IOException {
    PrivateFiles.createBackupDirectory(directory);
    BackupFile.deleteAbandoned(directory);
    BackupFile.write(
        directory.resolve(name),
        out -> {
          content.writeTo(out);
          return name;
        });
  }

  @Override
  public InputStream read(String name) throws IOException {
    return Files.newInputStream(directory.resolve(name));
  }

  @Override
  public void delete(String name) throws IOException {
    FileRetries.SYSTEM.delete(directory.resolve(name));
  }
}
