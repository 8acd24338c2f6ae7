package io.replistore.core.internal.engine.backup;

import io.replistore.api.backup.BackupStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a {@link BackupJob}. Times come from the ticker, which is monotonic, unlike the wall
 * clock.
 *
 * @param isInCharge whether this member takes the backups
 * @param sinceNanos when the newest backup started; if there is none, when this member took over
 * @param dueNanos when the next attempt is due
 * @param newest the wall-clock start time of the newest backup
 * @param made the number of completed backups
 * @param failed the number of failed attempts
 * @param lastFailure the cause of the last failure
 */
record BackupProgress(
    boolean isInCharge,
    long sinceNanos,
    long dueNanos,
    Optional<Instant> newest,
    long made,
    long failed,
    Optional<String> lastFailure) {
  static final BackupProgress NONE =
      new BackupProgress(false, 0, 0, Optional.empty(), 0, 0, Optional.empty());

  /** The member is no longer the leader. */
  BackupProgress notInCharge() {
    return isInCharge
        ? new BackupProgress(false, 0, 0, newest, made, failed, Optional.empty())
        : this;
  }

  /**
   * The member takes the backups from {@code now} on.
   *
   * @param found when the newest backup started
   * @param age how long ago that was
   */
  BackupProgress inCharge(long now, Optional<Instant> found, Duration age, Duration every) {
    long since = now - age.toNanos();
    long due = found.isPresent() ? since + every.toNanos() : now;
    return new BackupProgress(true, since, due, found, made, failed, Optional.empty());
  }

  BackupProgress succeeded(long begun, Instant time, Duration every) {
    return new BackupProgress(
        true,
        begun,
        begun + every.toNanos(),
        Optional.of(time),
        made + 1,
        failed,
        Optional.empty());
  }

  /** An attempt has failed because of {@code why}; the next one is due at {@code due}. */
  BackupProgress failed(String why, long due) {
    return new BackupProgress(
        isInCharge, sinceNanos, due, newest, made, failed + 1, Optional.of(why));
  }

  /** Clears the last failure after a successful retry. */
  BackupProgress recovered() {
    return new BackupProgress(
        isInCharge, sinceNanos, dueNanos, newest, made, failed, Optional.empty());
  }

  BackupStatus status(long now, Duration every, boolean isFirstOverdue) {
    boolean isLate =
        isInCharge
            && (now - sinceNanos > 2 * every.toNanos() || (newest.isEmpty() && isFirstOverdue));
    return new BackupStatus(isInCharge, isLate, newest, made, failed, lastFailure);
  }
}
