package io.replistore.core.internal.engine.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.CompactedException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.BackupName;
import io.replistore.core.internal.store.backup.CheckedFiles;
import io.replistore.core.internal.store.backup.StoredChanges;
import io.replistore.core.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Takes the incremental backups between the full backups of a {@link BackupJob}. Each file starts
 * where the previous one ends. Not thread-safe.
 */
final class IncrementalBackupJob {
  private static final Log log = Slf4jLog.of(IncrementalBackupJob.class);

  /** After this many files a full backup is taken, because merging opens all of them at once. */
  private static final int FILES_MAX = 500;

  private final BackupCreator creator;
  private final Ticker ticker;
  private final BackupTarget target;
  private final BackupSchedule schedule;
  private final Supplier<BackupName> names;

  /** The file up to which everything is backed up; empty if the next backup must be full. */
  private Optional<BackupHeader> kept = Optional.empty();

  private int files;
  private long dueNanos;

  /**
   * Writes to {@code target} according to {@code schedule}.
   *
   * @param names generates the names of new files
   */
  IncrementalBackupJob(
      BackupCreator creator,
      Ticker ticker,
      BackupTarget target,
      BackupSchedule schedule,
      Supplier<BackupName> names) {
    this.creator = creator;
    this.ticker = ticker;
    this.target = target;
    this.schedule = schedule;
    this.names = names;
  }

  /** Resumes after {@code found}, sorted newest first, which another member may have written. */
  void resumeAfter(List<ArchiveFile> found) {
    kept = found.stream().findFirst().map(ArchiveFile::header);
    files = (int) found.stream().takeWhile(file -> !file.isFull()).count();
    dueNanos = ticker.nanos();
  }

  private boolean isWanted() {
    return schedule.incrementalEvery().isPresent();
  }

  /** A full backup was taken. */
  void onBackup(BackupHeader made) {
    files = 0;
    if (kept.filter(last -> last.clusterId().equals(made.clusterId())).isEmpty()) {
      kept = Optional.of(made);
      dueNanos = ticker.nanos() + schedule.incrementalEvery().orElse(Duration.ZERO).toNanos();
    }
  }

  /** Whether the next call of {@link #run} does something. */
  boolean isDue() {
    return isWanted() && ticker.nanos() - dueNanos >= 0;
  }

  /**
   * Writes the new changes if an incremental backup is due.
   *
   * @return whether a full backup is needed instead
   */
  boolean run() throws IOException {
    if (!isDue()) {
      return false;
    }
    dueNanos = ticker.nanos() + schedule.incrementalEvery().orElseThrow().toNanos();
    Revision newest = creator.revision();
    try {
      while (kept.isPresent() && kept.get().revision().isBefore(newest) && files < FILES_MAX) {
        kept = Optional.of(writeAfter(kept.get()));
        files++;
      }
    } catch (CompactedException e) {
      log.warn("changes were compacted before the incremental backup; taking a full backup", e);
      kept = Optional.empty();
    } catch (StoredChanges.TooLargeException | BackupCreator.NewClusterIdException e) {
      log.info("taking a full backup instead of an incremental one: {}", e.getMessage());
      kept = Optional.empty();
    }
    return kept.isEmpty() || files >= FILES_MAX;
  }

  private BackupHeader writeAfter(BackupHeader previous) throws IOException {
    return CheckedFiles.write(
            target,
            names.get().text(),
            out -> creator.writeChanges(out, previous, schedule.options()))
        .header();
  }
}
