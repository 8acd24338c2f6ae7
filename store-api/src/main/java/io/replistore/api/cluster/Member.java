package io.replistore.api.cluster;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster.
 *
 * @param id the name of the member
 * @param address the member's peer address, as {@code host:port}; empty in a store that is not
 *     replicated
 * @param voter whether the member votes in elections and counts for the quorum; false for a learner
 */
public record Member(MemberId id, String address, boolean voter) {
  // Written out, because linking the generated methods slows down startup.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Member that
        && Objects.equals(id, that.id)
        && Objects.equals(address, that.address)
        && voter == that.voter;
  }

  @Override
  public int hashCode() {
    return 31 * (31 * Objects.hashCode(id) + Objects.hashCode(address)) + Boolean.hashCode(voter);
  }
}
