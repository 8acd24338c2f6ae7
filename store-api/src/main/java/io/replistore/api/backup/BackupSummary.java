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
 * @param header where and when it was made
 * @param keys the number of keys that exist at its revision
 * @param versions the number of key versions that it holds, including earlier ones and deletes
 * @param leases the number of leases that it lists: those that exist at its revision, or in an
 *     assembled backup, those that the files around that revision list
 * @param bytes the size of the backup itself
 * @param digest the SHA-256 digest at its end, as 64 hexadecimal digits. Two files with the same
 *     digest are copies of one backup
 * @since 0.2.0
 */
public record BackupSummary(
    BackupHeader header, long keys, long versions, long leases, long bytes, String digest) {

  /** The revision of the store that the backup holds. */
  public Revision revision() {
    return header.revision();
  }
}
