package io.replistore.core.internal.engine.request;

import io.replistore.core.internal.engine.state.ClusterState;
import java.util.function.Supplier;

/**
 * Everything that the engine needs from Raft, or from the stand-in of a store without replication.
 *
 * @param log commits and applies commands
 * @param barrier makes reads linearizable
 * @param leases reaches the member that tracks the lease deadlines
 */
public record Replication(
    Proposer log, ReadBarrier barrier, Supplier<LeaseAuthority> leases, ClusterState cluster) {}
