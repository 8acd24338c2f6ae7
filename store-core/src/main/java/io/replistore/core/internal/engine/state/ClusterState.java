package io.replistore.core.internal.engine.state;

import io.replistore.api.Term;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Role;
import io.replistore.api.internal.ClusterExtensions;
import java.util.Optional;

/**
 * The cluster as this member knows it, with additional information for the engine. Never blocks.
 */
public interface ClusterState extends Cluster, ClusterExtensions {
  Role role();

  Term term();

  /** Identifies the log, given the member table's cluster ID; 0 while the ID is unknown. */
  default long history(long clusterId) {
    return clusterId;
  }

  /** The autopilot status, if this member is the leader. */
  default Optional<AutopilotStatus> autopilotStatus() {
    return Optional.empty();
  }
}
