package io.replistore.api.cluster;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.error.StoreException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The status of one member, from its local state. The components are not read atomically, so they
 * may belong to slightly different moments.
 *
 * <pre>{@code
 * StoreStatus status = store.status();
 * boolean healthy = status.failure().isEmpty() && status.leader().isPresent();
 * boolean full = status.alarms().contains(Alarm.NO_SPACE);
 * }</pre>
 *
 * @param member the member that reports this status
 * @param role the member's role in the cluster
 * @param leader the leader; empty if this member knows none
 * @param term the Raft term that the member is in
 * @param revision the member's current revision
 * @param compactRevision the oldest revision that can be read; empty if the store was never
 *     compacted
 * @param appliedIndex the last log entry that the member has applied
 * @param liveBytes the amount of data in the store, as its quota counts it; equal on all members
 *     that have applied the same entries
 * @param quotaBytes the quota in the limits of this member; 0 if there is none
 * @param storageBytes the approximate size of the data on this member's disk and in its write
 *     buffers, including compacted versions that have not been removed yet, but without the log and
 *     snapshots. For a store in memory, the approximate size on the heap. Empty if the storage has
 *     failed
 * @param alarms the alarms that are raised
 * @param failure why the member has stopped itself; empty if it has not, and while the member
 *     expects to repair itself
 */
public record StoreStatus(
    MemberId member,
    Role role,
    Optional<MemberId> leader,
    Term term,
    Revision revision,
    Optional<Revision> compactRevision,
    long appliedIndex,
    long liveBytes,
    long quotaBytes,
    OptionalLong storageBytes,
    Set<Alarm> alarms,
    Optional<StoreException> failure) {
  /** Stores an unmodifiable copy of {@code alarms}. */
  public StoreStatus {
    alarms = Set.copyOf(alarms);
  }

  /** Returns whether this member is the leader. */
  public boolean isLeader() {
    return role == Role.LEADER;
  }
}
