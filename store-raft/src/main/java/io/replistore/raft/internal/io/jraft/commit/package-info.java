/**
 * Admits a leader's appends, and lets a follower learn of commits earlier than from heartbeats.
 *
 * <p><b>Invariant.</b> A member commits only entries that a majority of the voters has synced.
 */
@NullMarked
package io.replistore.raft.internal.io.jraft.commit;

import org.jspecify.annotations.NullMarked;
