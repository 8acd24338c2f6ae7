package io.replistore.core.internal.store.apply;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Grants, renews and ends leases. One instance per command. */
final class LeaseApplier {
  private final MvccWriter writer;
  private final LeaseTable leases;
  private final LeaseReports reports;
  private final LogEntry entry;
  private final FormerRules former;

  LeaseApplier(
      MvccWriter writer,
      LeaseTable leases,
      LeaseReports reports,
      LogEntry entry,
      FormerRules former) {
    this.writer = writer;
    this.leases = leases;
    this.reports = reports;
    this.entry = entry;
    this.former = former;
  }

  /**
   * The time of this command. An entry without a time arrived before the leader continued the clock
   * from the stored time, so a TTL that counts from the stored time is not too short.
   */
  private long now() {
    return leases.advanceTo(entry.timeNanos().orElse(0));
  }

  LeaseCodec.@Nullable Entry get(LeaseId id) {
    return leases.get(writer, id);
  }

  void grant(Command.LeaseGrant grant) {
    if (get(grant.id()) != null) {
      throw new LeaseExistsException(grant.id());
    }
    add(grant.id(), new LeaseCodec.Entry(grant.ttlMillis(), 0, entry.index()), grant.isOfSession());
  }

  /** Grants a lease that ends with its only key. {@code id} must be free. */
  void grantForKey(LeaseId id, long ttlMillis) {
    add(id, new LeaseCodec.Entry(ttlMillis, 0, entry.index(), true), false);
  }

  private void add(LeaseId id, LeaseCodec.Entry lease, boolean isOfSession) {
    if (!former.tracksAllLeases() && !isOfSession) {
      schedule(id, lease);
    } else {
      leases.put(writer, id, lease);
      reports.granted(id, lease);
    }
  }

  private void schedule(LeaseId id, LeaseCodec.Entry lease) {
    long now = now();
    leases.put(writer, id, lease.scheduled(now, lease.ttlMillis()));
    reports.deadline(id, lease, lease.ttlMillis(), entry.timeNanos());
    reports.scheduled(now, lease.ttlMillis());
  }

  private void track(LeaseId id, LeaseCodec.Entry lease, long remainingMillis) {
    leases.put(writer, id, lease.tracked(remainingMillis));
    if (lease.isScheduled()) {
      reports.unscheduled(id, lease);
    }
  }

  void renew(Command.LeaseRenew renew) {
    for (LeaseId id : renew.ids()) {
      LeaseCodec.Entry lease = get(id);
      if (lease == null || !lease.isScheduled()) {
        continue;
      }
      if (lease.deadlineNanos() <= Math.min(now(), renew.dueNanos())) {
        expire(id);
      } else if (renew.mayTrack() && !lease.isOfKey()) {
        track(id, lease, 0);
      } else {
        schedule(id, lease);
      }
    }
  }

  void checkpoint(List<Command.Remaining> entries) {
    for (Command.Remaining remaining : entries) {
      LeaseCodec.Entry lease = find(remaining.lease());
      if (lease == null) {
        continue;
      }
      LeaseId id = remaining.lease().id();
      long millis = remaining.remainingMillis();
      if (millis > 0 && !former.tracksAllLeases()) {
        leases.put(writer, id, lease.scheduled(now(), millis));
        reports.deadline(id, lease, millis, entry.timeNanos());
      } else {
        track(id, lease, millis);
      }
      reports.checkpointed(id, millis);
    }
  }

  void revoke(LeaseId id, KeyRange within) {
    if (get(id) == null) {
      throw new LeaseNotFoundException(id);
    }
    if (!within.equals(KeyRange.all())) {
      StoredLeases.forEachKey(writer, id, key -> requireWithin(id, key, within));
    }
    end(id);
  }

  private static void requireWithin(LeaseId id, Bytes key, KeyRange within) {
    if (!within.contains(key)) {
      throw new LeaseKeysOutsideException(id, within);
    }
  }

  void tick(Command.LeaseTick tick) {
    if (!former.tracksAllLeases()) {
      long dueNanos = Math.min(now(), tick.dueNanos());
      leases
          .takeDue(writer, dueNanos, tick.leasesMax(), tick.lookaheadMillis())
          .forEach(this::expire);
    }
  }

  void expire(List<GrantedLease> expired) {
    for (GrantedLease lease : expired) {
      if (find(lease) != null) {
        expire(lease.id());
      }
    }
  }

  private void expire(LeaseId id) {
    end(id);
    writer.endRequest();
  }

  private void end(LeaseId id) {
    remove(id);
    AtomicInteger listed = new AtomicInteger();
    StoredLeases.forEachKey(
        writer,
        id,
        key -> {
          IndexEntry latest = writer.latest(key);
          if (latest == null) {
            return;
          }
          if (listed.incrementAndGet() <= MvccWriter.LISTED_MAX && !writer.isFull()) {
            writer.delete(key, latest);
          } else {
            writer.deleteUnlisted(key, latest);
          }
        });
  }

  /** Removes a lease, but not its keys. */
  void remove(LeaseId id) {
    leases.remove(writer, id);
    reports.ended(id);
  }

  /** See {@link LeaseTable#endUnlisted}. */
  void endUnlisted() {
    reports.endedAll(leases.endUnlisted(writer));
  }

  /** Whether a committed key of the lease lies in one of {@code ranges}. */
  boolean hasKeyIn(LeaseId id, List<KeyRange> ranges) {
    return ranges.stream().anyMatch(range -> StoredLeases.hasKeyIn(writer, id, range));
  }

  /** The entry of {@code lease}; null if the lease has ended, even if its ID was granted again. */
  private LeaseCodec.@Nullable Entry find(GrantedLease lease) {
    LeaseCodec.Entry found = get(lease.id());
    if (found != null && found.grantedIndex() == lease.grantedIndex()) {
      return found;
    }
    if (!former.tracksAllLeases() && (found == null || found.isScheduled())) {
      // The leader may not know that the lease has ended, because a large delete does not report
      // its scheduled leases.
      reports.ended(lease.id());
    }
    return null;
  }
}
