package io.replistore.api.internal;

import io.replistore.api.lease.Leases;
import java.time.Duration;

/**
 * Blocking lease calls with a timeout of their own. Only for Replistore's own modules: it may
 * change in any release.
 */
public interface LeaseTimeouts {
  /** Returns the extension of {@code leases}. A wrapper keeps the store's request timeout. */
  static LeaseTimeouts of(Leases leases) {
    return leases instanceof LeaseTimeouts own ? own : _ -> leases;
  }

  /**
   * Returns a view of the same leases whose calls block for at most {@code timeout}.
   *
   * @throws io.replistore.api.error.InvalidDurationException if {@code timeout} is not positive, or
   *     longer than a day
   */
  Leases withTimeout(Duration timeout);
}
