package io.replistore.core.internal.recipes.session;

import io.replistore.api.lease.LeaseId;
import java.time.Duration;

/**
 * Records which leases belong to the sessions of this process, so that its successor can revoke
 * them after a crash. Any thread; must not block.
 */
public interface SessionJournal {
  SessionJournal NONE =
      new SessionJournal() {
        @Override
        public void add(LeaseId lease, Duration safetyMargin) {}

        @Override
        public void remove(LeaseId lease) {}
      };

  /** A session was opened. */
  void add(LeaseId lease, Duration safetyMargin);

  /** The lease needs no revocation any more. */
  void remove(LeaseId lease);
}
