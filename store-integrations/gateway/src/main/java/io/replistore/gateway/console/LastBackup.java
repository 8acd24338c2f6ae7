package io.replistore.gateway.console;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.ClusterExtensions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Only the leader takes scheduled backups. It publishes the last one's time for all consoles. */
final class LastBackup {
  private static final String ATTRIBUTE = "last-backup";

  private LastBackup() {}

  /** Publishes when this member took its last backup, if it is responsible for backups. */
  static void publish(ReplicatedStore store) {
    List<BackupStatus> backups = store.monitoring().scheduledBackups();
    if (!backups.isEmpty()
        && backups.getFirst().isInCharge()
        && backups.getFirst().newest().isPresent()) {
      try {
        ClusterExtensions.of(store.cluster())
            .setAttribute(ATTRIBUTE, backups.getFirst().newest().get().toString());
      } catch (NotPermittedException | InvalidArgumentException e) {
        // The gateway serves a view and may not set member attributes, or the application has used
        // all attributes. Sampling must continue regardless.
      }
    }
  }

  /** The time that the leader published, or null. May block for an election timeout. */
  static @Nullable String atLeader(Cluster cluster) {
    return cluster
        .leader()
        .filter(leader -> !leader.equals(cluster.self()))
        .map(leader -> ClusterExtensions.of(cluster).attributes(leader).get(ATTRIBUTE))
        .orElse(null);
  }
}
