package io.replistore.core.apply;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.command.Command.GrantedLease;

/**
 * Notified of lease changes once they are committed. A lease that is granted and ends before that
 * is not reported at all. Called only on the apply thread; must return quickly and never block.
 */
public interface LeaseListener {
  /** A no-op listener. */
  LeaseListener NONE =
      new LeaseListener() {
        @Override
        public void onGranted(GrantedLease lease, long ttlMillis) {}

        @Override
        public void onEnded(LeaseId id) {}

        @Override
        public void onCheckpointed(LeaseId id, long remainingMillis) {}
      };

  void onGranted(GrantedLease lease, long ttlMillis);

  /** A lease was revoked, or has expired. */
  void onEnded(LeaseId id);

  /** The remaining TTL of a lease was checkpointed; zero means the full TTL. */
  void onCheckpointed(LeaseId id, long remainingMillis);
}
