package io.replistore.api.maintenance;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Backups, and checks of the data that this member holds.
 *
 * <pre>{@code
 * BackupResult backup = store.maintenance().backup(Path.of("/backup/orders"));
 * StoreHash mine = store.maintenance().hash(backup.revision());
 * }</pre>
 */
public interface Maintenance {
  /**
   * Computes a hash of all data that can be read up to {@code revision}, for consistency checks
   * between members. It only uses the local data of this member, and needs no quorum. This reads
   * all the data on the calling thread, so it can take long; other calls are not blocked meanwhile.
   *
   * @throws CompactedException if {@code revision} is below the compact revision
   * @throws FutureRevisionException if this member has not reached {@code revision} yet
   * @throws UnavailableException if this member had to install a snapshot from the leader meanwhile
   * @throws StoreClosedException if the store is closed, also while the hash is being computed
   */
  StoreHash hash(Revision revision);

  /** Writes a backup with the default options; see {@link #backup(Path, UnaryOperator)}. */
  default BackupResult backup(Path file) {
    return backup(file, options -> options);
  }

  /**
   * Writes a backup of the whole store to {@code file}. It holds the store as it was at one
   * revision, which the result reports. That revision is linearizable: every write that was
   * acknowledged before this call is in the backup, whichever member makes it.
   *
   * <p>This runs on the calling thread, and can take long. Other calls are not blocked meanwhile,
   * and its memory use does not depend on the amount of data. If the thread is interrupted, the
   * backup fails with {@link BackupFailedException}, or with {@link UnavailableException} if it is
   * still waiting for the leader.
   *
   * <p>The backup is written to a temporary file in the same directory, which must exist, and is
   * renamed to {@code file} when it is complete and synced to disk. So an existing backup is only
   * replaced by a complete one.
   *
   * <p>The temporary file has the suffix {@code .part}. You can delete an abandoned one; in a
   * {@code BackupFolder}, the next backup deletes it after 15 minutes. Only the owner can read a
   * backup (mode {@code 0600}), because it may contain password hashes. On Windows it inherits the
   * ACL of its directory.
   *
   * @throws BackupFailedException if the file cannot be written
   * @throws UnavailableException if this member cannot make a backup now, for example because there
   *     is no leader, or because it had to install a snapshot from the leader meanwhile
   * @throws StoreClosedException if the store is closed, also while the backup is being made
   */
  BackupResult backup(Path file, UnaryOperator<BackupOptions> options);

  /**
   * Writes a backup to {@code out}, which the caller closes, and syncs if necessary. The backup is
   * only complete if this method returns normally. Otherwise it behaves like {@link #backup(Path,
   * UnaryOperator)}. Use a stream to encrypt the backup, or to send it elsewhere.
   *
   * @throws BackupFailedException if {@code out} throws
   */
  BackupResult backup(OutputStream out, UnaryOperator<BackupOptions> options);

  /**
   * Schedules hourly backups with the {@linkplain BackupSchedule#DEFAULT default schedule}; see
   * {@link #scheduleBackups(BackupTarget, UnaryOperator)}.
   */
  default ScheduledBackups scheduleBackups(BackupTarget target) {
    return scheduleBackups(target, o -> o);
  }

  /**
   * Schedules automatic backups, which this member makes while it is the leader. Call this on every
   * member with the same schedule, so that backups continue after a failover. Members may share the
   * {@code target}, which makes the newest backup easiest to find.
   *
   * <p>Call it right after opening: a member without data then bootstraps no empty cluster while
   * {@code target} has a backup with the cluster's name, or cannot be listed. It leaves 2 s for
   * this call, except on loopback: a sole member has already bootstrapped, and one of several does
   * so as soon as a request on any of them needs a leader.
   *
   * <p>Each backup is verified by reading it back. Only then are older ones deleted according to
   * the retention policy, so the last good backup is never deleted. If a backup fails or is late,
   * {@link io.replistore.api.cluster.Alarm#NO_BACKUP} is raised, and the backup is retried.
   *
   * <p>The target needs space for two backups more than the schedule retains. If the corruption
   * check has not finished when a backup starts, that backup replaces no older one until the next
   * is due. Retention also runs after a failed backup, once it has verified one of the backups that
   * it keeps. It never deletes the backups of another cluster ID.
   *
   * @return a handle that reports the status, and stops the backups when it is closed
   * @throws StoreClosedException if the store is closed
   */
  ScheduledBackups scheduleBackups(BackupTarget target, UnaryOperator<BackupSchedule> schedule);
}
