package io.replistore.api.lease;

import io.replistore.api.Header;
import io.replistore.api.Result;

/**
 * The result of revoking a lease: the lease and its keys no longer exist.
 *
 * @param header the response header, whose revision is the one in which the keys were deleted, or
 *     the current one if there were none
 * @param id the revoked lease
 */
public record LeaseRevoked(Header header, LeaseId id) implements Result {}
