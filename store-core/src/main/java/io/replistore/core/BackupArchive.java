package io.replistore.core;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StorageException;
import io.replistore.core.backup.ArchiveFiles;
import io.replistore.core.backup.Assembly;
import io.replistore.core.backup.BackupFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The files that scheduled backups have written for a cluster, for point-in-time restore. It
 * assembles a full backup at a chosen revision from the preceding full backup and the incremental
 * ones that follow it.
 *
 * <pre>{@code
 * BackupArchive archive = new BackupArchive(new BackupFolder(Path.of("/backup")), "orders");
 * archive.assemble(file, Instant.parse("2026-12-21T13:10:00Z"));
 * }</pre>
 */
public final class BackupArchive {
  private final BackupTarget target;
  private final String cluster;

  /** Refers to the files in {@code target} that belong to the cluster named {@code cluster}. */
  public BackupArchive(BackupTarget target, String cluster) {
    this.target = target;
    this.cluster = cluster;
  }

  /**
   * Writes a backup of the latest archived revision to {@code file}.
   *
   * @throws InvalidArgumentException if there is no backup of the cluster
   * @throws StorageException if the target cannot be read
   * @throws BackupFailedException if the file cannot be written
   */
  public BackupSummary assemble(Path file) {
    ArchiveFiles newest = read().get(0);
    return assemble(file, newest, newest.newest());
  }

  /**
   * Writes a backup as of {@code time} to {@code file}. It contains everything in the archive files
   * that were started up to that time. Throws the exceptions of {@link #assemble(Path)}.
   *
   * @throws InvalidArgumentException also if no backup is that old
   */
  public BackupSummary assemble(Path file, Instant time) {
    for (ArchiveFiles files : read()) {
      Optional<Revision> revision = files.revisionAt(time);
      if (revision.isPresent()) {
        return assemble(file, files, revision.get());
      }
    }
    throw new InvalidArgumentException("time", time.toString(), "must be after the first backup");
  }

  /**
   * Writes a backup as of {@code revision} to {@code file}. Throws the exceptions of {@link
   * #assemble(Path)}.
   *
   * <p>Keys attached to a lease are only included if the lease is in the last file before that
   * revision, or in the first one after it. So keys whose lease was granted and ended between the
   * two are missing.
   *
   * @throws FutureRevisionException if that revision has not been archived yet
   * @throws CompactedException if that revision was not archived, or is no longer retained
   */
  public BackupSummary assemble(Path file, Revision revision) {
    return assemble(file, read().get(0), revision);
  }

  private List<ArchiveFiles> read() {
    try {
      List<ArchiveFiles> foundings = ArchiveFiles.read(target, cluster);
      if (foundings.isEmpty()) {
        throw new InvalidArgumentException("cluster", cluster, "must have a backup in the target");
      }
      return foundings;
    } catch (IOException e) {
      throw new StorageException("the backups of " + cluster + " cannot be read", e);
    }
  }

  private static BackupSummary assemble(Path file, ArchiveFiles files, Revision revision) {
    List<ArchiveFiles.File> parts = files.partsOf(revision);
    List<ArchiveFiles.File> around = files.around(revision);
    try {
      return BackupFile.write(file, out -> Assembly.write(parts, around, revision, out));
    } catch (IOException e) {
      throw new BackupFailedException(file.toString(), e);
    }
  }
}
