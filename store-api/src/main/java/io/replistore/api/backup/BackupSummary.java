package io.replistore.api.backup;

import io.replistore.api.Revision;

/**
 * A summary of the content of a backup.
 *
 * <pre>{@code
 * BackupSummary summary = store.maintenance().backup(file).summary();
 * System.out.println(summary.keys() + " keys at revision " + summary.revision());
 * }</pre>
 *
 * @param header where and when the backup was made
 * @param keys the number of keys that exist at the backup's revision
 * @param versions the number of key versions that the backup holds, including earlier ones and
 *     deletes
 * @param leases the number of leases that the backup lists: those that exist at the backup's
 *     revision, or in an assembled backup, those that the files around that revision list
 * @param bytes the size of the backup itself
 * @param digest the SHA-256 digest at the end of the backup, as 64 hexadecimal digits. Two files
 *     with the same digest are copies of one backup
 */
public record BackupSummary(
    BackupHeader header, long keys, long versions, long leases, long bytes, String digest) {

  /** Returns the revision of the store that the backup holds. */
  public Revision revision() {
    return header.revision();
  }
}
