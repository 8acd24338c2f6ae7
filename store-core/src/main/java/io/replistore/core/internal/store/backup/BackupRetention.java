package io.replistore.core.internal.store.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSchedule;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The retention policy of scheduled backups. */
public final class BackupRetention {
  private BackupRetention() {}

  /**
   * Selects the expired files from {@code files}; both lists have the highest revision first.
   * Incremental backups are kept as long as they follow one of the newest {@code keepLast} full
   * backups. A backup with a wrong date counts as a day and a week of its own, and expires in turn.
   */
  public static List<ArchiveFile> toDelete(List<ArchiveFile> files, BackupSchedule schedule) {
    List<ArchiveFile> backups = files.stream().filter(ArchiveFile::isFull).toList();
    List<ArchiveFile> newest = backups.subList(0, Math.min(schedule.keepLast(), backups.size()));
    if (newest.isEmpty()) {
      return List.of();
    }
    Revision oldest = newest.getLast().revision();
    Set<ArchiveFile> kept = new HashSet<>(newest);
    files.stream().filter(file -> file.revision().isAfter(oldest)).forEach(kept::add);
    kept.addAll(lastOfEach(backups, LocalDate::toEpochDay, schedule.keepDaily()));
    kept.addAll(lastOfEach(backups, BackupRetention::week, schedule.keepWeekly()));
    return files.stream().filter(file -> !kept.contains(file)).toList();
  }

  /** The last backup of each of the newest {@code count} periods that have any. */
  private static Set<ArchiveFile> lastOfEach(
      List<ArchiveFile> backups, Function<LocalDate, Long> period, int count) {
    Set<Long> seen = new HashSet<>();
    Set<ArchiveFile> last = new HashSet<>();
    for (ArchiveFile backup : backups) {
      LocalDate date = LocalDate.ofInstant(backup.time(), ZoneOffset.UTC);
      if (seen.size() < count && seen.add(period.apply(date))) {
        last.add(backup);
      }
    }
    return last;
  }

  /** Identifies the week by the epoch day before its Monday. */
  private static long week(LocalDate date) {
    return date.toEpochDay() - date.get(ChronoField.DAY_OF_WEEK);
  }
}
