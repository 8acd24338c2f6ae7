/**
 * Proposes commands, in batches: to this member's log if it is the leader, otherwise by forwarding
 * them to the leader.
 */
@NullMarked
package io.replistore.raft.internal.data.propose;

import org.jspecify.annotations.NullMarked;
