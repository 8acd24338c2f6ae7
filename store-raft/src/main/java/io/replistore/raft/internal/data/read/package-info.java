/**
 * Linearizable reads: ReadIndex rounds, and the leader lease that makes a round unnecessary.
 *
 * <ul>
 *   <li>{@link RaftReadBarrier} lets a read pass under the leader lease, or queues the read in
 *       {@code WaitingReads}.
 *   <li>{@code ReadIndexRounds} has a quorum confirm the leader, once for all waiting reads.
 *   <li>{@link CommitAnnouncer} sends the commit index to followers early, so that their reads need
 *       not wait.
 * </ul>
 *
 * <p><b>Invariant.</b> When the barrier lets a read pass, this member has applied every write that
 * was acknowledged before the read began. So a round serves only the reads that were waiting at its
 * start.
 */
@NullMarked
package io.replistore.raft.internal.data.read;

import org.jspecify.annotations.NullMarked;
