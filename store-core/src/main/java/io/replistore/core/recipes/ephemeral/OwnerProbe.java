package io.replistore.core.recipes.ephemeral;

import io.replistore.api.Term;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.time.Nanos;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the owner of a key is alive, from the remaining TTL of its lease. The key of a
 * crashed process, such as this one's predecessor, looks the same until its lease expires.
 */
final class OwnerProbe {
  /** A new leader may extend every lease once. */
  private static final int RENEWALS_MIN = 2;

  /** A client gets the remaining TTL rounded down to this. */
  private static final Duration RESOLUTION = Duration.ofSeconds(1);

  private @Nullable Sample last;
  private int renewals;

  /** When the lease has expired at the latest, unless it was renewed again. */
  private long expiryNanos;

  /** One response about a lease, and when it was requested and received. */
  record Sample(LeaseId lease, Term term, Duration remaining, long sentNanos, long receivedNanos) {}

  /** Adds an observation, and returns whether it is now certain that the lease is renewed. */
  boolean isRenewed(Sample seen) {
    if (last == null || !last.lease().equals(seen.lease()) || !last.term().equals(seen.term())) {
      renewals = 0;
      expectExpiry(seen);
    } else if (seen.remaining().compareTo(last.remaining()) > 0 || outlivesExpiry(seen)) {
      renewals++;
      expectExpiry(seen);
    }
    last = seen;
    return renewals >= RENEWALS_MIN;
  }

  /** A short TTL is renewed so often that its rounded remainder never changes. */
  private boolean outlivesExpiry(Sample seen) {
    return !seen.remaining().isZero() && seen.sentNanos() > expiryNanos;
  }

  private void expectExpiry(Sample seen) {
    expiryNanos = Nanos.plus(seen.receivedNanos(), Nanos.of(seen.remaining().plus(RESOLUTION)));
  }
}
