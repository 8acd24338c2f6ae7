package io.replistore.api.cluster;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a member reports about itself.
 *
 * @param role the member's role in the cluster
 * @param term the term that the member is in
 * @param committedIndex the last log entry that the member knows to be committed
 * @param appliedIndex the last log entry that the member has applied
 * @param revision the member's current revision
 * @param liveBytes the amount of data in the store, as its quota counts it
 * @param storageBytes the approximate size of the member's data on disk; empty if the storage has
 *     failed
 * @param alarms the alarms that are raised
 * @param failure why the member has stopped itself; empty if it has not
 */
public record MemberReport(
    Role role,
    Term term,
    long committedIndex,
    long appliedIndex,
    Revision revision,
    long liveBytes,
    OptionalLong storageBytes,
    Set<Alarm> alarms,
    Optional<String> failure) {
  /** Stores an unmodifiable copy of {@code alarms}. */
  public MemberReport {
    alarms = Set.copyOf(alarms);
  }
}
