package io.replistore.api.backup;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The interval and retention policy of scheduled backups. A backup is kept if any of the rules
 * keeps it, and the newest one always is. Days and weeks are in UTC.
 *
 * <pre>{@code
 * store.maintenance().scheduleBackups(target, o -> o.every(Duration.ofMinutes(15)).keepLast(8));
 * }</pre>
 *
 * @param every the interval between backups
 * @param keepLast the number of most recent backups to keep; at least 1
 * @param keepDaily the number of days for which the last backup of the day is kept, counting only
 *     days that have one
 * @param keepWeekly the number of weeks for which the last backup of the week is kept, counting
 *     only weeks that have one
 * @param options the content and rate limit of the backups
 * @param incrementalEvery the interval of incremental backups; empty for none
 */
public record BackupSchedule(
    Duration every,
    int keepLast,
    int keepDaily,
    int keepWeekly,
    BackupOptions options,
    Optional<Duration> incrementalEvery) {
  /** The maximum interval between backups. */
  public static final Duration EVERY_MAX = Duration.ofDays(365);

  /**
   * The default schedule makes hourly backups, and keeps the last 24, 7 daily ones and 4 weekly
   * ones.
   */
  public static final BackupSchedule DEFAULT =
      new BackupSchedule(Duration.ofHours(1), 24, 7, 4, BackupOptions.DEFAULT, Optional.empty());

  /**
   * Validates the schedule.
   *
   * @throws InvalidDurationException if an interval is not positive, or longer than {@link
   *     #EVERY_MAX}
   * @throws InvalidArgumentException if {@code keepLast} is not positive, or another number is
   *     negative
   */
  public BackupSchedule {
    check("every", every);
    incrementalEvery.ifPresent(interval -> check("incrementalEvery", interval));
    requireAtLeast("keepLast", keepLast, 1);
    requireAtLeast("keepDaily", keepDaily, 0);
    requireAtLeast("keepWeekly", keepWeekly, 0);
  }

  private static void check(String name, Duration interval) {
    if (interval.isNegative() || interval.isZero() || interval.compareTo(EVERY_MAX) > 0) {
      throw new InvalidDurationException(name, interval, EVERY_MAX);
    }
  }

  private static void requireAtLeast(String name, int actual, int minimum) {
    if (actual < minimum) {
      throw new InvalidArgumentException(
          name, Integer.toString(actual), "must be at least " + minimum);
    }
  }

  /** Makes a backup every {@code interval}. */
  public BackupSchedule every(Duration interval) {
    return new BackupSchedule(interval, keepLast, keepDaily, keepWeekly, options, incrementalEvery);
  }

  /** Keeps the newest {@code count} backups. */
  public BackupSchedule keepLast(int count) {
    return new BackupSchedule(every, count, keepDaily, keepWeekly, options, incrementalEvery);
  }

  /** Keeps the last backup of each of {@code days} days. */
  public BackupSchedule keepDaily(int days) {
    return new BackupSchedule(every, keepLast, days, keepWeekly, options, incrementalEvery);
  }

  /** Keeps the last backup of each of {@code weeks} weeks. */
  public BackupSchedule keepWeekly(int weeks) {
    return new BackupSchedule(every, keepLast, keepDaily, weeks, options, incrementalEvery);
  }

  /** Sets the content and rate limit of the backups. */
  public BackupSchedule options(UnaryOperator<BackupOptions> changed) {
    return new BackupSchedule(
        every, keepLast, keepDaily, keepWeekly, changed.apply(options), incrementalEvery);
  }

  /**
   * Also archives the changes since the last run every {@code interval} (incremental backups). This
   * limits the data lost with a cluster, and allows a point-in-time restore at any revision since
   * the oldest of the {@code keepLast} newest backups; see {@code BackupArchive} in store-core. If
   * the changes were compacted before they could be archived, a full backup is made instead, and
   * the revisions in between are missing. So keep the history for longer than {@code interval}.
   */
  public BackupSchedule incrementalEvery(Duration interval) {
    return new BackupSchedule(
        every, keepLast, keepDaily, keepWeekly, options, Optional.of(interval));
  }
}
