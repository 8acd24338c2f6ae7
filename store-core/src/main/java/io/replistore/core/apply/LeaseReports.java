package io.replistore.core.apply;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.codec.ScheduleCodec;
import io.replistore.core.command.Command.GrantedLease;
import io.replistore.core.mvcc.LeaseTable;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/** Collects the lease changes of a batch, and reports them after the commit. Apply thread only. */
final class LeaseReports {
  private final LeaseTable leases;
  private final LeaseListener listener;
  private final ArrayList<Runnable> reports = new ArrayList<>();

  /** Those of the {@link #reports} that are about a grant. */
  private final Map<LeaseId, Runnable> grants = new TreeMap<>();

  private ScheduleCodec.Clock reportedClock = ScheduleCodec.Clock.ZERO;
  private int scheduled;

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

  void scheduled() {
    scheduled++;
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
      // So the listener must not learn of the ended one, or it would propose its expiry.
      reports.remove(unreported);
    }
  }

  /** Notifies the listener of the committed changes. */
  void publish() {
    reports.forEach(Runnable::run);
    reports.clear();
    reports.trimToSize();
    grants.clear();
    leases.onReported();
    if (!leases.clock().equals(reportedClock)) {
      reportedClock = leases.clock();
      listener.onSchedule(reportedClock, scheduled);
      scheduled = 0;
    }
  }
}
