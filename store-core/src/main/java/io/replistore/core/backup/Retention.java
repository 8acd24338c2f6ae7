package io.replistore.core.backup;

import io.replistore.api.backup.BackupSchedule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The retention policy of scheduled backups. */
public final class Retention {
  private Retention() {}

  /**
   * Selects the expired files from {@code files}, which is sorted newest first. Incremental backups
   * are kept as long as they follow one of the newest {@code keepLast} full backups.
   */
  public static List<BackupName> toDelete(List<BackupName> files, BackupSchedule schedule) {
    List<BackupName> backups = files.stream().filter(BackupName::isWhole).toList();
    List<BackupName> newest = backups.subList(0, Math.min(schedule.keepLast(), backups.size()));
    Set<BackupName> kept = new HashSet<>(newest);
    if (!newest.isEmpty()) {
      Instant oldest = newest.get(newest.size() - 1).time();
      files.stream().filter(file -> !file.time().isBefore(oldest)).forEach(kept::add);
    }
    kept.addAll(lastOfEach(backups, Retention::day, schedule.keepDaily()));
    kept.addAll(lastOfEach(backups, Retention::week, schedule.keepWeekly()));
    return files.stream().filter(file -> !kept.contains(file)).toList();
  }

  /** The last backup of each of the newest {@code count} periods that have any. */
  private static Set<BackupName> lastOfEach(
      List<BackupName> backups, Function<LocalDate, Long> period, int count) {
    Set<Long> seen = new HashSet<>();
    Set<BackupName> last = new HashSet<>();
    for (BackupName backup : backups) {
      LocalDate date = LocalDate.ofInstant(backup.time(), ZoneOffset.UTC);
      if (seen.size() < count && seen.add(period.apply(date))) {
        last.add(backup);
      }
    }
    return last;
  }

  private static long day(LocalDate date) {
    return date.toEpochDay();
  }

  /** Identifies the week by the epoch day before its Monday. */
  private static long week(LocalDate date) {
    return date.toEpochDay() - date.get(ChronoField.DAY_OF_WEEK);
  }
}
