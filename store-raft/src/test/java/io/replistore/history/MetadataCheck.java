package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import java.util.HashSet;
import java.util.Set;

/** The metadata of an event follows from the previous state: K1, K5, L4. */
final class MetadataCheck implements RevisionVisitor {
  private final LeaseEnds leaseEnds;
  private final Report report;

  MetadataCheck(LeaseEnds leaseEnds, Report report) {
    this.leaseEnds = leaseEnds;
    this.report = report;
  }

  @Override
  public void beforeChange(Change change, State before) {
    Set<Bytes> keys = new HashSet<>();
    for (Event event : change.events()) {
      report.check(Check.K5);
      if (!keys.add(event.key())) {
        report.violation(Check.K1, change.revision(), "holds " + event.key() + " twice");
      }
      KeyValue old = before.get(event.key());
      if (event.type() == Event.Type.PUT) {
        checkPut(change.revision(), event.keyValue(), old);
      } else {
        checkDelete(change.revision(), event.keyValue(), old);
      }
    }
  }

  private void checkPut(long revision, KeyValue entry, KeyValue old) {
    long created = old == null ? revision : old.createRevision().value();
    long version = old == null ? 1 : old.version() + 1;
    if (entry.modRevision().value() != revision
        || entry.createRevision().value() != created
        || entry.version() != version) {
      report.violation(Check.K5, revision, entry + " follows " + old);
    }
    LeaseId lease = entry.lease();
    if (!lease.isNone()) {
      report.check(Check.L4);
      leaseEnds.attached(lease, entry.key());
      Change end = leaseEnds.endOf(lease);
      if (end != null) {
        report.violation(Check.L4, revision, entry + " is on a lease that ended at " + end);
      }
    }
  }

  private void checkDelete(long revision, KeyValue entry, KeyValue old) {
    if (old == null) {
      report.violation(Check.K5, revision, "deletes " + entry.key() + ", which does not exist");
    } else if (!entry.value().isEmpty()
        || entry.createRevision().value() != 0
        || entry.version() != 0
        || !entry.lease().isNone()) {
      report.violation(Check.K5, revision, "the delete event has more than its key: " + entry);
    }
  }
}
