package io.replistore.raft.internal.recovery;

import io.replistore.api.cluster.Remains;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.api.error.StorageException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.bootstrap.ClusterId;
import io.replistore.raft.internal.bootstrap.RecoveryPoint;
import io.replistore.raft.internal.disk.DirectoryDisk;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies {@code forceNewCluster} to a member's directory before the member is opened. */
public final class ForcedRecovery {
  private static final Logger log = LoggerFactory.getLogger(ForcedRecovery.class);

  private ForcedRecovery() {}

  /**
   * Recovers in place if the directory is at the configured {@link RecoveryPoint} and a majority
   * responds without data. Otherwise the member starts unchanged, since the majority may need it.
   */
  public static void applyTo(RaftStoreConfig config) {
    config.forceNewCluster().map(RecoveryPoint::parse).ifPresent(point -> apply(config, point));
  }

  private static void apply(RaftStoreConfig config, RecoveryPoint point) {
    String reason =
        "it names another member or cluster ID, or the log has advanced since; remove the option";
    try {
      Optional<Remains> recovered =
          mayBeAt(config, point)
              ? ForceNewCluster.forceNewCluster(
                  config, config.dataDirectory(), SurvivorCheck.Trigger.OPTION, point.index())
              : Optional.empty();
      if (recovered.isPresent()) {
        log.warn(
            "forceNewCluster: bootstrapped a new cluster from this member's data: {} store={} member={}",
            String.join("; ", recovered.get().findings()),
            config.clusterName(),
            config.self());
        return;
      }
    } catch (MajorityAliveException e) {
      reason = String.valueOf(e.getMessage());
    } catch (CorruptionException e) {
      // Opening finds the same damage, and repairs or reports it.
      reason = "the data directory is damaged: " + e.finding();
    }
    log.warn(
        "forceNewCluster={} is ignored: {} store={} member={}",
        point,
        reason,
        config.clusterName(),
        config.self());
  }

  /** Avoids replaying the log on every start while the option is left set. */
  private static boolean mayBeAt(RaftStoreConfig config, RecoveryPoint point) {
    try {
      return point.member().equals(config.self().name())
          && DirectoryDisk.ownerOf(config.dataDirectory())
              .filter(owner -> owner.member().equals(config.self()))
              .filter(owner -> ClusterId.text(owner.clusterId()).equals(point.clusterId()))
              .filter(owner -> owner.index() <= point.index())
              .isPresent();
    } catch (IOException e) {
      throw new StorageException("cannot read the data directory " + config.dataDirectory(), e);
    }
  }
}
