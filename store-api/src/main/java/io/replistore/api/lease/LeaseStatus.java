package io.replistore.api.lease;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.Result;
import java.time.Duration;
import java.util.List;

/**
 * The remaining TTL of a lease, and its keys.
 *
 * @param header the response header
 * @param id the ID of the lease
 * @param granted the granted TTL
 * @param remaining how long the lease lives without a renewal; zero if it has expired and its keys
 *     are about to be deleted. After a leader change this can exceed the granted TTL, to compensate
 *     for the time in which the lease could not be renewed
 * @param keys the keys that are attached to the lease, in order; empty if they were not requested
 */
public record LeaseStatus(
    Header header, LeaseId id, Duration granted, Duration remaining, List<Bytes> keys)
    implements Result {
  /** Stores an unmodifiable copy of {@code keys}. */
  public LeaseStatus {
    keys = List.copyOf(keys);
  }
}
