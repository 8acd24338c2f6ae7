package io.replistore.raft.internal.control.recovery;

import io.replistore.api.cluster.DirectorySummary;
import io.replistore.raft.RaftStoreConfig;

/**
 * Runs a member without a network on the data directory of a configuration, until it has applied
 * its entire log.
 */
@FunctionalInterface
public interface LogReplay {
  DirectorySummary run(RaftStoreConfig config);
}
