/**
 * Applies committed Raft entries to the store's state.
 *
 * <ul>
 *   <li>{@link RaftStateMachine} receives the entries from jraft, and notifies their proposers of
 *       the outcomes.
 *   <li>{@code CommandCodec} decodes each entry into commands.
 *   <li>{@code MvccStateMachine}, in {@code store-core}, applies the commands in batches.
 * </ul>
 *
 * <p><b>Invariant.</b> One thread applies the entries, in log order, and skips entries that the
 * data already contains. After a batch has failed, this state machine applies nothing more.
 */
@NullMarked
package io.replistore.raft.internal.data.apply;

import org.jspecify.annotations.NullMarked;
