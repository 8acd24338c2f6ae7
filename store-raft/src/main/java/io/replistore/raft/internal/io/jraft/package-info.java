/**
 * The adapter for jraft. This package has what a Raft node needs from its member's disk, and the
 * node's progress. Each of these subpackages imports only those before it:
 *
 * <ol>
 *   <li>{@code election} decides when a member votes or campaigns.
 *   <li>{@code commit} admits appends and commits entries.
 *   <li>{@code read} confirms the leader for linearizable reads.
 *   <li>{@code node} assembles, starts and stops the node.
 * </ol>
 */
@NullMarked
package io.replistore.raft.internal.io.jraft;

import org.jspecify.annotations.NullMarked;
