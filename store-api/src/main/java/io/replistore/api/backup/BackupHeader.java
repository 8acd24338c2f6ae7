package io.replistore.api.backup;

import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import java.time.Instant;
import java.util.Optional;

/**
 * The origin and time of a backup. The header is stored as readable text at the start of the
 * backup.
 *
 * @param format the format version
 * @param cluster the name of the cluster
 * @param clusterId the cluster ID, a random number chosen at bootstrap, as 16 hexadecimal digits;
 *     empty if the cluster has none. A cluster that was bootstrapped again under the same name has
 *     a different ID
 * @param member the member that wrote the backup
 * @param revision the revision of the backup: it contains every write up to this one, and none
 *     after it
 * @param compactRevision the oldest revision that can be read from the backup. It equals {@code
 *     revision} if the history was omitted; it is empty if the history is included and the store
 *     was never compacted
 * @param liveBytes the amount of data at its revision, without the history, as the quota of a store
 *     counts it
 * @param createdAt when the backup was started, by the clock of the member
 * @param release the version of Replistore that wrote the backup; {@code unreleased} if the classes
 *     do not come from a jar
 */
public record BackupHeader(
    int format,
    String cluster,
    Optional<String> clusterId,
    MemberId member,
    Revision revision,
    Optional<Revision> compactRevision,
    long liveBytes,
    Instant createdAt,
    String release) {

  /** Returns whether the store as it was at {@code wanted} can be read from the backup. */
  public boolean isReadableAt(Revision wanted) {
    return !wanted.isAfter(revision) && compactRevision.filter(wanted::isBefore).isEmpty();
  }
}
