package io.replistore.api.backup;

import io.replistore.api.Revision;
import java.time.Instant;

/**
 * One cluster's scheduled backups in a target. A cluster that is restored, or bootstrapped again
 * after a total loss, keeps its name but gets a new ID.
 *
 * @param id the cluster ID, as 16 hexadecimal digits; {@code none} if the cluster has none
 * @param first when the cluster's oldest retained file was started
 * @param last when the cluster's newest file was started
 * @param revision the revision of the newest file
 * @param liveBytes the amount of data at that revision, as the quota of a store counts it
 */
public record ArchivedCluster(
    String id, Instant first, Instant last, Revision revision, long liveBytes) {
  /** Describes the cluster's backups in one line. */
  @Override
  public String toString() {
    return "cluster ID %s: %s bytes of data at revision %s, backed up from %s to %s"
        .formatted(id, liveBytes, revision, first, last);
  }
}
