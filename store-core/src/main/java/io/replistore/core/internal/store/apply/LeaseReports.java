package io.replistore.core.internal.store.apply;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Collects the lease changes of a batch, and reports them after the commit. Apply thread only. */
final class LeaseReports {
  private final LeaseTable leases;
  private final LeaseListener listener;
  private final ArrayList<Runnable> reports = new ArrayList<>();

  /** The {@link #reports} that are about a grant. */
  private final Map<LeaseId, Runnable> grants = new TreeMap<>();

  private ScheduleCodec.Clock reportedClock = ScheduleCodec.Clock.ZERO;
  private final Map<Start, Integer> scheduled = new LinkedHashMap<>();

  private record Start(long nanos, long ttlMillis) {}

  LeaseReports(LeaseTable leases, LeaseListener listener) {
    this.leases = leases;
    this.listener = listener;
  }

  void granted(LeaseId id, LeaseCodec.Entry lease) {
    GrantedLease granted = new GrantedLease(id, lease.grantedIndex());
    Runnable report = () -> listener.onGranted(granted, lease.ttlMillis());
    reports.add(report);
    grants.put(id, report);
  }

  void scheduled(long startNanos, long ttlMillis) {
    scheduled.merge(new Start(startNanos, ttlMillis), 1, Integer::sum);
  }

  void deadline(LeaseId id, LeaseCodec.Entry lease, long millis, OptionalLong entryNanos) {
    GrantedLease granted = new GrantedLease(id, lease.grantedIndex());
    reports.add(() -> listener.onDeadline(granted, millis, entryNanos));
  }

  void unscheduled(LeaseId id, LeaseCodec.Entry lease) {
    GrantedLease granted = new GrantedLease(id, lease.grantedIndex());
    reports.add(() -> listener.onUnscheduled(granted, lease.ttlMillis()));
  }

  void checkpointed(LeaseId id, long remainingMillis) {
    reports.add(() -> listener.onCheckpointed(id, remainingMillis));
  }

  void ended(LeaseId id) {
    Runnable unreported = grants.remove(id);
    if (unreported == null) {
      reports.add(() -> listener.onEnded(id));
    } else {
      // The same log entry may grant the ID again, and the two leases would be indistinguishable.
      // So the listener must not learn of the ended lease, or the leader would propose that lease's
      // expiry.
      reports.remove(unreported);
    }
  }

  /** For the leases of keys, whose IDs are not granted again. */
  void endedAll(long[] ids) {
    reports.add(() -> Arrays.stream(ids).mapToObj(LeaseId::of).forEach(listener::onEnded));
  }

  /** Notifies the listener of the committed changes. */
  void publish() {
    reports.forEach(Runnable::run);
    reports.clear();
    reports.trimToSize();
    grants.clear();
    leases.onReported();
    scheduled.forEach(
        (start, count) -> listener.onScheduled(start.nanos(), start.ttlMillis(), count));
    scheduled.clear();
    if (!leases.clock().equals(reportedClock)) {
      reportedClock = leases.clock();
      listener.onSchedule(reportedClock);
    }
  }
}
