package io.replistore.core.internal.store.backup;

import static java.util.stream.Collectors.groupingBy;

import io.replistore.api.Revision;
import io.replistore.api.backup.ArchivedCluster;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.AmbiguousBackupException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The scheduled backups of one cluster name in a target, grouped by cluster ID. Revisions of
 * different clusters are unrelated, so the newest file is not necessarily the one to restore.
 *
 * @param name the cluster name
 * @param clusters the files of each cluster ID, the most recently backed up first
 * @param unreadable the files whose cluster ID is unknown
 */
public record BackupCatalog(String name, List<ArchiveFiles> clusters, List<Unreadable> unreadable) {
  /** The revision of a store that has never been written to. */
  private static final Revision UNUSED = Revision.of(1);

  /**
   * A file whose header is damaged or cannot be read.
   *
   * @param name its name in the target
   * @param failure the cause
   */
  public record Unreadable(BackupName name, StoreException failure) {}

  /**
   * Reads the headers of the files of the cluster {@code name}.
   *
   * @throws StorageException if the target cannot be listed
   */
  public static BackupCatalog read(BackupTarget target, String name) {
    List<ArchiveFile> files = new ArrayList<>();
    List<Unreadable> unreadable = new ArrayList<>();
    for (BackupName file : BackupName.of(name, list(target))) {
      try {
        files.add(ArchiveFile.read(target, file));
      } catch (InvalidBackupException | StorageException e) {
        unreadable.add(new Unreadable(file, e));
      }
    }
    if (!unreadable.isEmpty()) {
      Set<String> remaining = Set.copyOf(list(target)); // Retention may have run meanwhile.
      unreadable.removeIf(file -> !remaining.contains(file.name().text()));
    }
    files.sort(ArchiveFile.NEWEST_FIRST);
    List<ArchiveFiles> clusters =
        files.stream().collect(groupingBy(ArchiveFile::clusterId)).values().stream()
            .map(some -> new ArchiveFiles(some, unreadable))
            .sorted(Comparator.comparing((ArchiveFiles one) -> one.summary().last()).reversed())
            .toList();
    return new BackupCatalog(name, clusters, unreadable);
  }

  private static List<String> list(BackupTarget target) {
    try {
      return target.list();
    } catch (IOException e) {
      throw new StorageException("the backup target cannot be listed", e);
    }
  }

  /**
   * The files with the cluster ID {@code id}.
   *
   * @throws InvalidArgumentException if there are none
   */
  public ArchiveFiles withId(String id) {
    List<String> ids = clusters.stream().map(one -> one.summary().id()).toList();
    if (!ids.contains(id)) {
      throw new InvalidArgumentException("cluster ID", id, "must be one of " + ids);
    }
    return clusters.get(ids.indexOf(id));
  }

  /**
   * The one among {@code candidates} that succeeds all others.
   *
   * @throws AmbiguousBackupException if there is none
   * @throws StorageException if a file that cannot be read may belong to an earlier cluster
   */
  public ArchiveFiles successor(List<ArchiveFiles> candidates) {
    ArchiveFiles last =
        candidates.stream()
            .filter(one -> candidates.stream().allMatch(it -> it.equals(one) || succeeds(one, it)))
            .findFirst()
            .orElseThrow(() ->
                new AmbiguousBackupException(
                    name, candidates.stream().map(ArchiveFiles::summary).toList()));
    for (Unreadable file : unreadable) {
      if (file.failure() instanceof StorageException
          && file.name().time().isBefore(last.summary().first())) {
        throw file.failure();
      }
    }
    return last;
  }

  /**
   * Whether {@code later} has replaced {@code earlier}. Its backups must start after those of
   * {@code earlier} end; a restored copy that runs beside the original is no successor.
   */
  private static boolean succeeds(ArchiveFiles later, ArchiveFiles earlier) {
    ArchivedCluster old = earlier.summary();
    return later.summary().first().isAfter(old.last())
        && ((later.isRestored() && later.oldest().isAfter(old.revision()))
            || !old.revision().isAfter(UNUSED)
            || isSameClusterWithNewId(later, earlier));
  }

  /**
   * Whether both are one cluster, before and after it got its ID. That happens when the last member
   * of release 0.1.0 is upgraded, in which case the ID is even, or just after a restore.
   */
  private static boolean isSameClusterWithNewId(ArchiveFiles later, ArchiveFiles earlier) {
    ArchiveFile last = earlier.files().getFirst();
    return last.header().clusterId().isEmpty()
        && !later.oldest().isBefore(last.revision())
        && (later.summary().id().matches(".*[02468ace]") || earlier.isRestored());
  }
}
