package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import java.util.Optional;

/**
 * The header of a full or incremental backup.
 *
 * @param header the public header fields
 * @param after for an incremental backup, the revision after which its changes start
 */
public record FileHeader(BackupHeader header, Optional<Revision> after) {
  /** The heading of a full backup. */
  public static FileHeader of(BackupHeader header) {
    return new FileHeader(header, Optional.empty());
  }

  /** Whether key versions may have the TTL of their lease. */
  public boolean hasTtls() {
    return header.format() > BackupFormat.VERSION_WITHOUT_TTLS;
  }

  /** Whether the file lists all leases that existed when it was written. */
  public boolean listsAllLeases() {
    return after.isEmpty() || !hasTtls();
  }
}
