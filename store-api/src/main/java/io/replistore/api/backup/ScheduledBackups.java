package io.replistore.api.backup;

/**
 * A handle for the backups that a store makes automatically while this member is the leader.
 * Closing it stops them, and aborts one that is in progress. They also stop when the store is
 * closed.
 */
public interface ScheduledBackups extends AutoCloseable {
  /** Returns the status of the backups, as far as this member knows. */
  BackupStatus status();

  @Override
  void close();
}
