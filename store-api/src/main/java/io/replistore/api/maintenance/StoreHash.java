package io.replistore.api.maintenance;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import java.util.Optional;

/**
 * A hash of the data of a member up to a revision.
 *
 * @param header the response header
 * @param at the revision up to which the data was hashed
 * @param compactRevision the compact revision of that member; empty if the store was never
 *     compacted
 * @param hash the hash. Members with equal {@code at} and {@code compactRevision} must have equal
 *     hashes, even if they use different storage engines or have not removed all compacted versions
 *     yet
 */
public record StoreHash(Header header, Revision at, Optional<Revision> compactRevision, long hash)
    implements Result {

  /**
   * Returns whether both hashes were computed over the same history, so that they must be equal.
   */
  public boolean isComparableWith(StoreHash other) {
    return at.equals(other.at) && compactRevision.equals(other.compactRevision);
  }
}
