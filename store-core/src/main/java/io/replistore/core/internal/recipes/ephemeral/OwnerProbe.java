package io.replistore.core.internal.recipes.ephemeral;

import io.replistore.api.Term;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.time.Ticker;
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

  /** How long a caller waits for the outcome. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(25);

  /** A session with a longer TTL is not renewed often enough within {@link #WAIT_MAX}. */
  private static final Duration AWAITED_TTL_MAX = Duration.ofSeconds(30);

  private static final Duration POLL = Duration.ofMillis(200);

  private @Nullable Sample last;
  private int renewals;

  /** When the lease has expired at the latest, unless it was renewed again. */
  private long expiryNanos;

  /** One response about a lease, and when it was requested and received. */
  record Sample(LeaseId lease, Term term, Duration remaining, long sentNanos, long receivedNanos) {}

  /**
   * Blocks while the owner of {@code lease} may be renewing it on time. Returns true only if the
   * renewals were observed.
   */
  static boolean awaitRenewals(RecipeStore store, LeaseId lease, Ticker ticker) {
    OwnerProbe probe = new OwnerProbe();
    Deadline deadline = Deadline.inRealTime(WAIT_MAX);
    try {
      long sentNanos;
      do {
        sentNanos = ticker.nanos();
        LeaseStatus status = store.leases().timeToLiveWithoutKeys(lease);
        if (probe.isRenewed(
            new Sample(
                lease, store.status().term(), status.remaining(), sentNanos, ticker.nanos()))) {
          return true;
        }
        if (!expectsRenewal(status)) {
          return false;
        }
        Thread.sleep(POLL.toMillis());
        // Nothing is renewed while a manual clock stands still.
      } while (!deadline.isOver() && ticker.nanos() != sentNanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (LeaseNotFoundException | NotPermittedException e) {
      // The background attempts put the key, or report why they cannot.
    }
    return false;
  }

  /** A session is renewed when a third of its TTL has passed, or earlier. */
  private static boolean expectsRenewal(LeaseStatus status) {
    return status.granted().compareTo(AWAITED_TTL_MAX) <= 0
        && status.remaining().plus(RESOLUTION).compareTo(status.granted().dividedBy(2)) > 0;
  }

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
