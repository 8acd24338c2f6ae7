/**
 * Decides, on the leader, when leases expire. A lease is one of two kinds, and can change its kind:
 *
 * <ul>
 *   <li>A <em>tracked</em> lease has its deadline in the leader's heap, in {@code LeaderDeadlines}.
 *       A renewal normally needs no write, which suits sessions. The leader proposes the expiry,
 *       and a new leader restarts the TTL from the lease's last checkpoint.
 *   <li>A <em>scheduled</em> lease has a stored deadline on the {@code ReplicatedClock}, whose time
 *       the leader writes into each log entry through {@link EntryClock}. Such a lease needs no
 *       heap, which suits keys with a TTL, but a renewal is a write. {@code TickPlanner} proposes
 *       the ticks that expire the due leases.
 * </ul>
 *
 * <p>A grant creates a scheduled lease, unless the lease is a session's or the replicated clock has
 * not been started. A renewal can turn a scheduled lease into a tracked one, and a checkpoint does
 * the reverse. {@link Lessor} is the entry point for both kinds.
 *
 * <p>Invariant: a lease may expire late, but never early, even across a failover. This package
 * never changes the store: a lease ends when a command sent to {@link LeaseProposals} is applied.
 */
@NullMarked
package io.replistore.core.internal.store.lease;

import org.jspecify.annotations.NullMarked;
