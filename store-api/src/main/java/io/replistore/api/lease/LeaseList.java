package io.replistore.api.lease;

import io.replistore.api.Header;
import io.replistore.api.Result;
import java.util.List;

/**
 * The leases that a member knows.
 *
 * @param header the response header
 * @param leases the IDs of the leases, in ascending order
 */
public record LeaseList(Header header, List<LeaseId> leases) implements Result {
  /** Stores an unmodifiable copy of {@code leases}. */
  public LeaseList {
    leases = List.copyOf(leases);
  }
}
