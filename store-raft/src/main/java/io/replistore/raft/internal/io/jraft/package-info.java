/**
 * The Raft node and the code that runs the node safely. Most code that depends on jraft is here.
 *
 * <ul>
 *   <li>{@link JRaftPort} takes proposals and ReadIndex requests from the write and read paths.
 *   <li>{@link JRaftNode} starts and stops the node.
 *   <li>{@link GuardedNode} is jraft's node, with stricter rules for appends, transfers and reads.
 *   <li>{@code ReadIndex} confirms the leader, and waits until this member has applied the read
 *       index.
 * </ul>
 *
 * <p><b>Invariant.</b> A proposal is reported as not proposed only if the node has never given the
 * proposal a log index. Any other failure leaves the outcome unknown.
 */
@NullMarked
package io.replistore.raft.internal.io.jraft;

import org.jspecify.annotations.NullMarked;
