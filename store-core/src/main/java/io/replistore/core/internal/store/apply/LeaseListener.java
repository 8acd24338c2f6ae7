package io.replistore.core.internal.store.apply;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import java.util.OptionalLong;

/**
 * Notified of lease changes once they are committed. A lease that is granted and ends within one
 * commit is not reported at all. Called only on the apply thread; must return quickly and never
 * block.
 */
public interface LeaseListener {
  /** A no-op listener. */
  LeaseListener NONE = new LeaseListener() {};

  /** A lease was granted that the leader must track. */
  default void onGranted(GrantedLease lease, long ttlMillis) {}

  /** A scheduled lease was renewed, and the leader must track the lease from now on. */
  default void onUnscheduled(GrantedLease lease, long ttlMillis) {}

  /** A lease was revoked, or has expired. */
  default void onEnded(LeaseId id) {}

  /** The remaining TTL of a lease was checkpointed; zero means the full TTL. */
  default void onCheckpointed(LeaseId id, long remainingMillis) {}

  /** Grants or renewals gave {@code count} leases the same deadline on the replicated clock. */
  default void onScheduled(long startNanos, long ttlMillis, int count) {}

  /**
   * A grant, renewal or checkpoint scheduled a lease, in an entry with the time {@code entryNanos}.
   */
  default void onDeadline(GrantedLease lease, long millis, OptionalLong entryNanos) {}

  /** The replicated clock or its deadlines have changed. */
  default void onSchedule(ScheduleCodec.Clock clock) {}
}
