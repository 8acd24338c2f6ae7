package io.replistore.api.lease;

import io.replistore.api.Header;
import io.replistore.api.Result;
import java.time.Duration;

/**
 * A lease that was granted or kept alive.
 *
 * @param header the response header
 * @param id identifies the lease, for example in {@link
 *     io.replistore.api.kv.PutOptions#lease(LeaseId)}
 * @param ttl the granted TTL, counted from now; at least the requested one
 */
public record Lease(Header header, LeaseId id, Duration ttl) implements Result {}
