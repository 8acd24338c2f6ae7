/**
 * The state machine: applies committed commands to the multi-version store.
 *
 * <ul>
 *   <li>{@link MvccStateMachine} applies a batch of entries, and commits their changes.
 *   <li>{@code Deduplicator} lets only the first copy of a retried command through.
 *   <li>{@code CommandApplier} executes one command. It passes puts, deletes and transactions to
 *       {@code RequestApplier}, and the commands for leases to {@code LeaseApplier}.
 * </ul>
 *
 * <p><b>Invariant.</b> The next state is a function of the state and the log entry: no clock, no
 * randomness, no thread. All checks of a command precede its first change, so a rejection needs no
 * rollback.
 */
@NullMarked
package io.replistore.core.internal.store.apply;

import org.jspecify.annotations.NullMarked;
