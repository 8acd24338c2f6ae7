package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The revisions at which leases ended, for leases that had keys. */
final class LeaseEnds {
  private final Report report;
  private final Map<LeaseId, Operation> grants = new HashMap<>();
  private final Map<LeaseId, Change> ends = new HashMap<>();
  private final Map<LeaseId, Set<Bytes>> everOn = new HashMap<>();
  private final Set<LeaseId> ambiguous = new HashSet<>();

  LeaseEnds(History history, Report report) {
    this.report = report;
    for (Operation operation : history.operations()) {
      if (operation.isOk()
          && operation.request() instanceof Request.Grant
          && operation.result() instanceof Lease lease) {
        grants.put(lease.id(), operation);
      }
    }
  }

  /** Records that a key was attached to a lease. */
  void attached(LeaseId lease, Bytes key) {
    everOn.computeIfAbsent(lease, id -> new HashSet<>()).add(key);
  }

  /**
   * Returns whether deletes are the end of a lease, and if so, checks that it ended correctly.
   *
   * @param requested whether a client may have requested these deletes; then the cause is
   *     ambiguous, and the lease is not checked further
   */
  boolean isEnd(Change change, List<Bytes> keys, State before, boolean requested) {
    Set<LeaseId> leases = new TreeSet<>();
    for (Bytes key : keys) {
      if (before.get(key) != null && !before.get(key).lease().isNone()) {
        leases.add(before.get(key).lease());
      }
    }
    if (requested) {
      ambiguous.addAll(leases);
      return false;
    }
    LeaseId lease = leaseOf(keys, leases);
    if (lease == null || !grants.containsKey(lease)) {
      return false;
    }
    checkKeys(change, lease, keys, before.keysOn(lease));
    return true;
  }

  /**
   * The lease of the keys; if there are several, the one that all keys were attached to at some
   * time.
   */
  private LeaseId leaseOf(List<Bytes> keys, Set<LeaseId> leases) {
    return leases.stream()
        .filter(
            lease -> leases.size() == 1 || everOn.getOrDefault(lease, Set.of()).containsAll(keys))
        .findFirst()
        .orElse(null);
  }

  private void checkKeys(Change change, LeaseId lease, List<Bytes> gone, List<Bytes> attached) {
    long revision = change.revision();
    report.check(Check.L3);
    report.check(Check.L5);
    List<Bytes> detached = new ArrayList<>(gone);
    detached.removeAll(attached);
    if (!detached.isEmpty()) {
      report.violation(
          Check.L5, revision, "keys not on lease " + lease + " were deleted too: " + detached);
    } else if (!gone.equals(attached)) {
      report.violation(
          Check.L3,
          revision,
          gone + " were deleted with lease " + lease + ", on it were " + attached);
    }
    Change other = ends.putIfAbsent(lease, change);
    if (other != null) {
      report.violation(
          Check.L4, revision, "lease " + lease + " ended before, at " + other.revision());
    }
  }

  boolean isAmbiguous(LeaseId lease) {
    return ambiguous.contains(lease);
  }

  /** The end of a lease, or null if it deleted no key. */
  Change endOf(LeaseId lease) {
    return ends.get(lease);
  }

  /** All leases that are known to have ended. */
  Map<LeaseId, Change> all() {
    return ends;
  }

  /** The leases that were granted, and by which operations. */
  Map<LeaseId, Operation> grants() {
    return grants;
  }
}
