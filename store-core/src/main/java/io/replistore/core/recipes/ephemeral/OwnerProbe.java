package io.replistore.core.recipes.ephemeral;

import io.replistore.api.Term;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the owner of a key is alive, from the remaining TTL of its lease. The key of a
 * crashed process, such as this one's predecessor, looks the same until its lease expires.
 */
final class OwnerProbe {
  /** A new leader may extend every lease once. */
  private static final int RENEWALS_MIN = 2;

  private @Nullable Sample last;
  private int renewals;

  private record Sample(LeaseId lease, Term term, Duration remaining) {}

  /** Adds an observation, and returns whether it is now certain that {@code lease} is renewed. */
  boolean isRenewed(LeaseId lease, Term term, Duration remaining) {
    if (last == null || !last.lease().equals(lease) || !last.term().equals(term)) {
      renewals = 0;
    } else if (remaining.compareTo(last.remaining()) > 0) {
      renewals++;
    }
    last = new Sample(lease, term, remaining);
    return renewals >= RENEWALS_MIN;
  }
}
