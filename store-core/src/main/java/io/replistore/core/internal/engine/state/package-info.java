/**
 * The local state of a member: its data, state machine, watchers and alarms.
 *
 * <ul>
 *   <li>{@link LocalState} owns these parts, and passes each commit on to the watchers and to
 *       waiting reads.
 *   <li>{@link ServingState} admits or rejects a request, by the availability that the {@link Host}
 *       has set.
 *   <li>{@link RevisionGate} makes a read wait until this member has reached a revision.
 * </ul>
 *
 * <p><b>Invariant.</b> Nothing here knows how commands are replicated. A caller never reads the
 * partial data that a member passes through during a repair.
 */
@NullMarked
package io.replistore.core.internal.engine.state;

import org.jspecify.annotations.NullMarked;
