package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.util.Upkeep;
import java.time.Duration;

/**
 * The lease clock of a store without threads, in which the outcome of a renewal is known in
 * advance. It lets a session's renewals be {@link Upkeep}.
 */
public interface LocalRenewals {
  /** For a store in which any renewal can fail. */
  LocalRenewals NONE =
      new LocalRenewals() {
        @Override
        public Subscription announce(LeaseId id, Duration interval) {
          return () -> {};
        }

        @Override
        public boolean isRoutine(LeaseId id) {
          return false;
        }

        @Override
        public void renewAt(LeaseId id, long nanos) {}
      };

  /** The lease is renewed at {@code interval} until the result is closed. */
  Subscription announce(LeaseId id, Duration interval);

  /** Whether the announced renewals will succeed, and do nothing but move the deadline. */
  boolean isRoutine(LeaseId id);

  /** Moves the deadline as a routine renewal at {@code nanos} does, which may be in the future. */
  void renewAt(LeaseId id, long nanos);
}
