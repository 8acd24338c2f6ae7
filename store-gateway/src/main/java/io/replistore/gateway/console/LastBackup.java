package io.replistore.gateway.console;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Only the leader makes scheduled backups. So that all consoles show them, it tells the others. */
final class LastBackup {
  private static final String ATTRIBUTE = "last-backup";

  private LastBackup() {}

  /** Has this member tell when it has made one, if it is in charge. */
  static void publish(ReplicatedStore store) {
    List<BackupStatus> backups = store.monitoring().scheduledBackups();
    if (!backups.isEmpty() && backups.get(0).isInCharge() && backups.get(0).newest().isPresent()) {
      try {
        store.cluster().setAttribute(ATTRIBUTE, backups.get(0).newest().get().toString());
      } catch (NotPermittedException | InvalidArgumentException e) {
        // The gateway serves a part of the store, and may not speak for the member; or the
        // application has taken all attributes. The figures must go on all the same.
      }
    }
  }

  /** What the leader tells; null if it tells nothing. May block for an election timeout. */
  static @Nullable String atLeader(Cluster cluster) {
    return cluster
        .leader()
        .filter(leader -> !leader.equals(cluster.self()))
        .map(leader -> cluster.attributes(leader).get(ATTRIBUTE))
        .orElse(null);
  }
}
