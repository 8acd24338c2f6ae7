/**
 * Proposes commands, in batches: to this member's log if this member leads, otherwise to the
 * leader.
 *
 * <ul>
 *   <li>{@link RaftProposer} admits a write, and assigns its request ID.
 *   <li>{@code LocalProposal} retries the command across leader changes.
 *   <li>{@code LogQueue} joins concurrent commands into one log entry, on the leader.
 *   <li>{@code ForwardQueue} joins concurrent commands into one message, on a follower.
 * </ul>
 *
 * <p><b>Invariant.</b> All attempts of a command have the same session and sequence number, so the
 * command is applied at most once. A write is reported as not applied only if no attempt can take
 * effect; otherwise its failure is indeterminate.
 */
@NullMarked
package io.replistore.raft.internal.data.propose;

import org.jspecify.annotations.NullMarked;
