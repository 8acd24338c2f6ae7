package io.replistore.core.internal.store.lease;

/**
 * The stored state of the replicated clock.
 *
 * @param nanos its time
 * @param leases how many leases have a deadline on it
 * @param nextNanos none of the deadlines is earlier
 */
public record Schedule(long nanos, long leases, long nextNanos) {}
