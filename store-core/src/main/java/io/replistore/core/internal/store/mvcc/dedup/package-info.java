/**
 * The outcomes of recent commands, by which duplicates in the log are detected.
 *
 * <ul>
 *   <li>{@link OutcomeTable} looks outcomes up, and stores new outcomes in the commit of their
 *       changes.
 *   <li>{@code OutcomeWindow} is the table's ring buffer on the heap.
 *   <li>{@code Deduplicator}, in the state machine, decides what happens to a duplicate.
 * </ul>
 *
 * <p><b>Invariant.</b> The table has every outcome after its forgotten index. The content depends
 * only on the log, and not on how a member has batched the entries.
 */
@NullMarked
package io.replistore.core.internal.store.mvcc.dedup;

import org.jspecify.annotations.NullMarked;
