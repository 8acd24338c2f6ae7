/**
 * The Raft node and the code that runs the node safely.
 *
 * <ul>
 *   <li>{@link JRaftPort} takes proposals and ReadIndex requests from the write and read paths.
 *   <li>{@link JRaftNode} starts and stops the node.
 *   <li>{@link GuardedNode} is jraft's node, with this store's rules.
 * </ul>
 *
 * <p><b>Invariant.</b> A proposal is reported as not proposed only if the node has never given the
 * proposal a log index. Any other failure leaves the outcome unknown.
 */
@NullMarked
package io.replistore.raft.internal.io.jraft.node;

import org.jspecify.annotations.NullMarked;
