/**
 * One member of a cluster: creates, wires and closes the components in the subpackages. Internal to
 * store-raft.
 *
 * <p>Threads: jraft's <b>apply thread</b> calls only {@link
 * io.replistore.raft.internal.data.apply.RaftStateMachine}; the <b>completer</b> completes
 * proposals, so that no dependent action of a caller runs on the apply thread; the <b>clock</b>
 * enforces deadlines; the <b>events</b> thread calls leadership listeners.
 */
@NullMarked
package io.replistore.raft.internal;

import org.jspecify.annotations.NullMarked;
