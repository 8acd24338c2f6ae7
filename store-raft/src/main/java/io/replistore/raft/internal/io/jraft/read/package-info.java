/**
 * Confirms the leader for linearizable reads, and waits until this member has applied the read
 * index.
 *
 * <p><b>Invariant.</b> A read index covers every entry that any member had committed when the read
 * began.
 */
@NullMarked
package io.replistore.raft.internal.io.jraft.read;

import org.jspecify.annotations.NullMarked;
