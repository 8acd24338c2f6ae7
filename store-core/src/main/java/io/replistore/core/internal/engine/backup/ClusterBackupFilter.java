package io.replistore.core.internal.engine.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.BackupName;
import io.replistore.core.internal.store.backup.BackupRetention;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists, names and deletes this cluster's files in a backup target. The files of other clusters
 * with the same name, such as a lost cluster or a trial one, are never touched: they may be the
 * only copies. Not thread-safe.
 */
final class ClusterBackupFilter {
  private static final Log log = Slf4jLog.of(ClusterBackupFilter.class);

  private final BackupTarget target;
  private final BackupCreator creator;
  private final ClusterState cluster;

  /** Cached headers, because rereading every file could be slow. Empty if damaged. */
  private final Map<BackupName, Optional<ArchiveFile>> known = new HashMap<>();

  /** The timestamps in the names of all files, including those of other clusters. */
  private final Set<Instant> taken = new HashSet<>();

  private volatile Optional<Predecessor> predecessor = Optional.empty();

  ClusterBackupFilter(BackupTarget target, BackupCreator creator, ClusterState cluster) {
    this.target = target;
    this.creator = creator;
    this.cluster = cluster;
  }

  /**
   * This cluster's files, highest revision first. A file that is ahead of the store comes from
   * another history even if the cluster ID matches, as it does for all stores that have none.
   */
  List<ArchiveFile> list() throws IOException {
    List<BackupName> names = listNames();
    known.keySet().retainAll(Set.copyOf(names));
    names.stream().filter(name -> !known.containsKey(name)).forEach(this::read);
    findPredecessor(Optional.empty());
    Optional<String> id = creator.clusterId();
    Revision revision = creator.revision();
    return known.values().stream()
        .flatMap(Optional::stream)
        .filter(file -> file.header().clusterId().equals(id) && !file.revision().isAfter(revision))
        .sorted(ArchiveFile.NEWEST_FIRST)
        .toList();
  }

  /** As of the last listing or backup. Any thread. */
  Optional<Predecessor> predecessor() {
    return predecessor;
  }

  void onCreated(BackupName name) {
    findPredecessor(Optional.of(name.time()));
  }

  /** Ends the alarm soon after an operator has moved the files, instead of at the next backup. */
  void recheckPredecessor() {
    try {
      if (predecessor.isPresent()) {
        list();
      }
    } catch (IOException | RuntimeException e) {
      log.debug("cannot list the backups", e); // The next backup reports a failing target.
    }
  }

  private void findPredecessor(Optional<Instant> created) {
    List<ArchiveFile> files = known.values().stream().flatMap(Optional::stream).toList();
    Optional<String> id = creator.clusterId();
    Stream<Instant> own =
        files.stream().filter(file -> file.header().clusterId().equals(id)).map(ArchiveFile::time);
    Optional<Predecessor> found =
        Stream.concat(own, created.stream())
            .min(Instant::compareTo)
            .flatMap(first -> Predecessor.find(files, id, creator.revision().value(), first));
    if (found.isPresent() && predecessor.isEmpty()) {
      log.warn("backups of an earlier cluster were not restored: {}", found.get().describe());
    }
    predecessor = found;
  }

  /** Lists all files with this cluster's name, so that {@link #newName} avoids them. */
  List<BackupName> listNames() throws IOException {
    List<BackupName> names = BackupName.of(cluster.name(), target.list());
    taken.clear();
    names.forEach(name -> taken.add(name.time()));
    return names;
  }

  private void read(BackupName name) {
    try {
      known.put(name, Optional.of(ArchiveFile.read(target, name)));
    } catch (InvalidBackupException e) {
      known.put(name, Optional.empty()); // The owner is unknown.
    } catch (StorageException e) {
      log.warn("retention skips a backup that cannot be read: {}", e.getMessage());
    }
  }

  /** An unused name for a file that is started {@code now}. */
  BackupName newName(Instant now, boolean isWhole) {
    Instant time = now;
    while (!taken.add(time)) {
      time = time.plusMillis(1);
    }
    return new BackupName(cluster.name(), time, isWhole);
  }

  /** Applies retention after the backup {@code verified} was written and read back. */
  void deleteExpired(BackupSchedule schedule, BackupName verified) throws IOException {
    for (ArchiveFile file : BackupRetention.toDelete(list(), schedule)) {
      if (!file.name().equals(verified)) {
        target.delete(file.name().text());
      }
    }
  }

  /**
   * Applies retention without a new backup, to free space in a target that may be full. Nothing is
   * deleted until a full backup that is retained has been verified.
   */
  void deleteExpired(BackupSchedule schedule) throws IOException {
    List<ArchiveFile> files = new ArrayList<>(list());
    for (ArchiveFile newest : files.stream().filter(ArchiveFile::isFull).toList()) {
      List<ArchiveFile> expired = BackupRetention.toDelete(files, schedule);
      if (expired.isEmpty() || isIntact(newest)) {
        for (ArchiveFile file : expired) {
          target.delete(file.name().text());
        }
        return;
      }
      files.remove(newest);
    }
  }

  private boolean isIntact(ArchiveFile file) {
    try {
      file.verify();
      return true;
    } catch (InvalidBackupException e) {
      log.warn("retention skips a damaged backup: {}", e.getMessage());
      return false;
    }
  }
}
