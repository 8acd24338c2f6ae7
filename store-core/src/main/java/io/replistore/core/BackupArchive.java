package io.replistore.core;

import io.replistore.api.Revision;
import io.replistore.api.backup.ArchivedCluster;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.AmbiguousBackupException;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.ArchiveFiles;
import io.replistore.core.internal.store.backup.BackupCatalog;
import io.replistore.core.internal.store.backup.BackupFile;
import io.replistore.core.internal.store.backup.BackupMerger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The files that scheduled backups have written for a cluster, for point-in-time restore. It
 * assembles a full backup at a chosen revision from the preceding full backup and the incremental
 * ones that follow it.
 *
 * <pre>{@code
 * BackupArchive archive = new BackupArchive(new BackupFolder(Path.of("/backup")), "orders");
 * archive.assemble(file, Instant.parse("2026-12-21T13:10:00Z"));
 * }</pre>
 *
 * <p>A target may hold several {@linkplain #clusters() clusters} with this name. One that was
 * restored or recovered after the backups of the others had ended is their successor, and is used.
 * Without a successor, choose one with {@link #clusterId}.
 *
 * <p>If a required file is missing, {@code assemble} throws {@code InvalidBackupException} with the
 * last revision before the gap.
 */
public final class BackupArchive {
  private final BackupTarget target;
  private final String cluster;
  private final Optional<String> id;

  /** Refers to the files in {@code target} that belong to the cluster named {@code cluster}. */
  public BackupArchive(BackupTarget target, String cluster) {
    this(target, cluster, Optional.empty());
  }

  private BackupArchive(BackupTarget target, String cluster, Optional<String> id) {
    this.target = target;
    this.cluster = cluster;
    this.id = id;
  }

  /**
   * The clusters with this name that have backups in the target, the most recently backed up first.
   * Empty if the target has no files for this name. Only headers are read.
   *
   * @throws StorageException if the target cannot be read
   * @throws InvalidBackupException if there are files, but all are damaged
   */
  public List<ArchivedCluster> clusters() {
    return read().clusters().stream().map(ArchiveFiles::summary).toList();
  }

  /**
   * An archive that assembles only from the cluster with this {@linkplain ArchivedCluster#id ID}.
   */
  public BackupArchive clusterId(String id) {
    return new BackupArchive(target, cluster, Optional.of(id));
  }

  /**
   * Writes a backup of the latest archived revision to {@code file}.
   *
   * @throws InvalidArgumentException if there is no backup of the cluster
   * @throws AmbiguousBackupException if there are several clusters, and none is the successor
   * @throws InvalidBackupException if a required file is damaged or missing
   * @throws StorageException if the target cannot be read
   * @throws BackupFailedException if the file cannot be written
   */
  public BackupSummary assemble(Path file) {
    ArchiveFiles newest = choose(files -> true).orElseThrow();
    return assemble(file, newest, newest.newest());
  }

  /**
   * Writes a backup as of {@code time} to {@code file}. It contains everything in the archive files
   * that were started up to that time. Files written under a wrong clock are not chosen if their
   * timestamps contradict the order of revisions. Throws the exceptions of {@link #assemble(Path)}.
   *
   * @throws InvalidArgumentException also if no backup is that old
   */
  public BackupSummary assemble(Path file, Instant time) {
    Instant now = Instant.now();
    ArchiveFiles chosen =
        choose(files -> files.lastAt(time, now).isPresent())
            .orElseThrow(() ->
                new InvalidArgumentException(
                    "time", time.toString(), "must be after the first backup"));
    return assemble(file, chosen, chosen.revisionAt(time, now));
  }

  /**
   * Writes a backup as of {@code revision} to {@code file}. Throws the exceptions of {@link
   * #assemble(Path)}.
   *
   * <p>It has every key of that revision. Its leases without keys are those of nearby files, so
   * some may have ended by then, and others may be missing.
   *
   * @throws FutureRevisionException if that revision has not been archived yet
   * @throws CompactedException if that revision was not archived, or is no longer retained
   */
  public BackupSummary assemble(Path file, Revision revision) {
    ArchiveFiles chosen =
        choose(files -> !files.startsAfter(revision))
            .filter(files -> !revision.isAfter(files.summary().revision()))
            .or(() -> choose(files -> true))
            .orElseThrow();
    return assemble(file, chosen, revision);
  }

  private BackupCatalog read() {
    BackupCatalog catalog = BackupCatalog.read(target, cluster);
    if (catalog.clusters().isEmpty() && !catalog.unreadable().isEmpty()) {
      throw catalog.unreadable().getFirst().failure();
    }
    return catalog;
  }

  /** The cluster to assemble from; empty if none {@code isCandidate}. */
  private Optional<ArchiveFiles> choose(Predicate<ArchiveFiles> isCandidate) {
    BackupCatalog catalog = read();
    if (catalog.clusters().isEmpty()) {
      throw new InvalidArgumentException("cluster", cluster, "must have a backup in the target");
    }
    if (id.isPresent()) {
      return Optional.of(catalog.withId(id.get())).filter(isCandidate);
    }
    List<ArchiveFiles> candidates = catalog.clusters().stream().filter(isCandidate).toList();
    return candidates.isEmpty() ? Optional.empty() : Optional.of(catalog.successor(candidates));
  }

  /** Works around damaged files if the others also contain the revision. */
  private static BackupSummary assemble(Path file, ArchiveFiles all, Revision revision) {
    ArchiveFiles files = all;
    while (true) {
      List<ArchiveFile> parts = files.partsOf(revision);
      List<ArchiveFile> around = files.around(revision, parts.getFirst());
      try {
        return BackupFile.write(file, out -> BackupMerger.write(parts, around, revision, out));
      } catch (InvalidBackupException e) {
        files = files.without(e.backup(), revision).orElseThrow(() -> e);
      } catch (IOException e) {
        throw new BackupFailedException(file.toString(), e);
      }
    }
  }
}
