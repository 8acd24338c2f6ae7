package io.replistore.cli;

import io.replistore.api.Revision;
import io.replistore.api.backup.ArchivedCluster;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.ArchiveFiles;
import io.replistore.core.internal.store.backup.ArchiveFiles.Gap;
import io.replistore.core.internal.store.backup.BackupCatalog;
import io.replistore.core.internal.store.backup.BackupName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of a folder of scheduled backups, as {@code --json} prints it.
 *
 * @param clusters one entry for each cluster name and ID
 * @param failures the files that are damaged or cannot be read
 * @param ignored the files that are not named like scheduled backups
 */
record FolderReport(
    String folder, List<Cluster> clusters, List<Failure> failures, List<String> ignored) {
  /** The files of one cluster, oldest first. */
  record Cluster(String name, ArchivedCluster summary, List<File> files, List<Gap> gaps) {}

  /** A full backup, or the changes {@code after} a revision. */
  record File(String file, Instant time, Optional<Revision> after, Revision revision) {
    private String text() {
      String content =
          after
              .map(from -> "changes from revision " + from.next() + " to ")
              .orElse("full backup at revision ");
      return file + "  " + content + revision;
    }
  }

  /** A file that is {@code damaged}, or else could not be read. */
  record Failure(String file, boolean damaged, String error) {
    Failure(BackupName name, StoreException cause) {
      this(name.text(), cause instanceof InvalidBackupException, StoreException.describe(cause));
    }
  }

  /** Whether {@code directory} contains scheduled backups. */
  static boolean hasBackups(Path directory) {
    return names(directory).stream().anyMatch(name -> BackupName.parse(name).isPresent());
  }

  private static List<String> names(Path directory) {
    try {
      return new BackupFolder(directory).list().stream().sorted().toList();
    } catch (IOException e) {
      throw new StorageException("the directory " + directory + " cannot be listed", e);
    }
  }

  /** Reads the headers in {@code directory}, or all of each file if it {@code verifies} them. */
  static FolderReport read(Path directory, boolean verifies) {
    List<String> names = names(directory);
    List<String> clusterNames =
        names.stream()
            .flatMap(name -> BackupName.parse(name).stream())
            .map(BackupName::cluster)
            .distinct()
            .toList();
    List<Cluster> clusters = new ArrayList<>();
    List<Failure> failures = new ArrayList<>();
    for (String name : clusterNames) {
      BackupCatalog catalog = BackupCatalog.read(new BackupFolder(directory), name);
      catalog.unreadable().forEach(it -> failures.add(new Failure(it.name(), it.failure())));
      for (ArchiveFiles cluster : catalog.clusters()) {
        clusters.add(new Cluster(name, cluster.summary(), files(cluster), cluster.gaps()));
        if (verifies) {
          cluster.files().forEach(file -> verify(directory, file).ifPresent(failures::add));
        }
      }
    }
    List<String> ignored = names.stream().filter(it -> BackupName.parse(it).isEmpty()).toList();
    return new FolderReport(directory.toString(), clusters, failures, ignored);
  }

  private static List<File> files(ArchiveFiles cluster) {
    return cluster.files().stream()
        .sorted(ArchiveFile.NEWEST_FIRST.reversed())
        .map(it -> new File(it.name().text(), it.time(), it.fileHeader().after(), it.revision()))
        .toList();
  }

  private static Optional<Failure> verify(Path directory, ArchiveFile file) {
    try {
      file.verify();
      return Optional.empty();
    } catch (InvalidBackupException | StorageException e) {
      boolean hasExpired = Files.notExists(directory.resolve(file.name().text()));
      return hasExpired ? Optional.empty() : Optional.of(new Failure(file.name(), e));
    }
  }

  /** The exit status of {@code verify}. */
  int status() {
    if (failures.stream().anyMatch(failure -> !failure.damaged())) {
      return Replistore.FAILED;
    }
    return failures.isEmpty() && gaps() == 0 ? Replistore.DONE : Replistore.NO;
  }

  private int gaps() {
    return clusters.stream().mapToInt(cluster -> cluster.gaps().size()).sum();
  }

  /** The last line that {@code verify} prints. */
  String verdict() {
    int files = clusters.stream().mapToInt(cluster -> cluster.files().size()).sum();
    return status() == Replistore.DONE
        ? "%s: valid, %s files, no gaps".formatted(folder, files)
        : "%s: not valid; failed files: %s, gaps: %s".formatted(folder, failures.size(), gaps());
  }

  /** Prints the report as text. */
  void print(Output out) {
    List<String> lines = new ArrayList<>();
    for (Cluster cluster : clusters) {
      lines.add(cluster.name() + ", " + cluster.summary());
      cluster.files().forEach(file -> lines.add("  " + file.text()));
      cluster.gaps().forEach(gap -> lines.add("  gap: " + gap.text()));
    }
    ignored.forEach(name -> lines.add("ignored: " + name + " is not a scheduled backup"));
    failures.forEach(failure -> lines.add("failed: " + failure.error()));
    lines.forEach(line -> out.line(ByteText.ofMessage(line)));
  }
}
