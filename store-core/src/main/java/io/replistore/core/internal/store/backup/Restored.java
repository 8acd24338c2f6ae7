package io.replistore.core.internal.store.backup;

import io.replistore.api.backup.BackupSummary;

/**
 * The result of a restore.
 *
 * @param summary that of the backup, but with the numbers of keys and leases that were restored
 * @param heldKeysDropped the keys that were omitted because members of the old cluster held them
 * @param keysWithAssumedTtl the restored keys whose TTL is not in the backup
 * @param sequencesAdvanced the sequences whose value differs from that in the backup
 */
public record Restored(
    BackupSummary summary, long heldKeysDropped, long keysWithAssumedTtl, int sequencesAdvanced) {
  public Restored withSequencesAdvanced(int sequences) {
    return new Restored(summary, heldKeysDropped, keysWithAssumedTtl, sequences);
  }
}
