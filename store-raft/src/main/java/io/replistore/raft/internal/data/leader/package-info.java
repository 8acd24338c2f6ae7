/**
 * Requests that only the leader can serve, and the lifecycle of the lessor, which only the leader
 * runs.
 *
 * <ul>
 *   <li>{@link LeaseLeader} renews leases and reports their remaining TTL.
 *   <li>{@code KeepAliveBatcher} sends concurrent renewals in one request.
 *   <li>{@link LeaderRequests} retries an idempotent request across leader changes.
 *   <li>{@link LessorLifecycle} promotes and demotes the lessor with this member's leadership.
 * </ul>
 *
 * <p><b>Invariant.</b> Only a confirmed leader acknowledges a renewal. The lessor's proposals are
 * bound to one term, so a former leader cannot expire a lease.
 */
@NullMarked
package io.replistore.raft.internal.data.leader;

import org.jspecify.annotations.NullMarked;
