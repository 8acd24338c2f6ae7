/**
 * Leases: keys that expire unless they are kept alive.
 *
 * <ul>
 *   <li>{@link Leases} grants, renews and revokes leases, and {@link AsyncLeases} returns futures.
 *   <li>{@link Lease} is the response to a grant or a renewal.
 *   <li>{@link LeaseId} names the lease in a put.
 * </ul>
 *
 * <p>A lease never expires before its TTL has passed since the last acknowledged grant or renewal.
 * When a lease ends, all its keys are deleted in one revision.
 */
@NullMarked
package io.replistore.api.lease;

import org.jspecify.annotations.NullMarked;
