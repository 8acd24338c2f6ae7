package io.replistore.core.apply;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.codec.IndexEntry;
import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.command.Command;
import io.replistore.core.command.Command.GrantedLease;
import io.replistore.core.mvcc.LeaseTable;
import io.replistore.core.mvcc.MvccStore;
import io.replistore.core.mvcc.MvccWriter;
import io.replistore.core.mvcc.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Updates the lease table and notifies the listener after the commit. Apply thread only. */
final class LeaseApplier {
  private final MvccStore store;
  private final LeaseTable leases;
  private final LeaseListener listener;

  /** The notifications of the current batch, delivered after the commit. */
  private final List<Runnable> notifications = new ArrayList<>();

  /** The notifications in {@link #notifications} that report a grant. */
  private final Map<LeaseId, Runnable> grants = new TreeMap<>();

  LeaseApplier(MvccStore store, LeaseTable leases, LeaseListener listener) {
    this.store = store;
    this.leases = leases;
    this.listener = listener;
  }

  LeaseTable table() {
    return leases;
  }

  /** Notifies the listener of the committed changes. */
  void publish() {
    notifications.forEach(Runnable::run);
    notifications.clear();
    grants.clear();
  }

  void grant(MvccWriter writer, long index, LeaseId id, long ttlMillis) {
    if (leases.contains(id)) {
      throw new LeaseExistsException(id);
    }
    LeaseCodec.Entry lease = new LeaseCodec.Entry(ttlMillis, 0, index);
    writer.addLease(id, lease);
    leases.put(id, lease);
    GrantedLease granted = new GrantedLease(id, index);
    Runnable reported = () -> listener.onGranted(granted, ttlMillis);
    notifications.add(reported);
    grants.put(id, reported);
  }

  void revoke(MvccWriter writer, LeaseId id, KeyRange within) {
    if (!leases.contains(id)) {
      throw new LeaseNotFoundException(id);
    }
    if (!within.equals(KeyRange.all())) {
      forEachKey(id, key -> requireWithin(id, key, within));
    }
    end(writer, id);
  }

  private static void requireWithin(LeaseId id, Bytes key, KeyRange within) {
    if (!within.contains(key)) {
      throw new LeaseKeysOutsideException(id, within);
    }
  }

  void expire(MvccWriter writer, List<GrantedLease> expired) {
    for (GrantedLease lease : expired) {
      if (find(lease) != null) {
        end(writer, lease.id());
        writer.endRequest();
      }
    }
  }

  private void end(MvccWriter writer, LeaseId id) {
    AtomicInteger listed = new AtomicInteger();
    forEachKey(
        id,
        key -> {
          IndexEntry entry = writer.latest(key);
          if (entry == null) {
            return;
          }
          if (listed.incrementAndGet() <= MvccWriter.LISTED_MAX && !writer.isFull()) {
            writer.delete(key, entry);
          } else {
            writer.deleteUnlisted(key, entry);
          }
        });
    writer.deleteLease(id);
    leases.remove(id);
    Runnable unreported = grants.remove(id);
    if (unreported == null) {
      notifications.add(() -> listener.onEnded(id));
    } else {
      // The same log entry may grant the ID again, and the two leases would be indistinguishable.
      // So the listener must not learn of the ended one, or it would propose its expiry.
      notifications.remove(unreported);
    }
  }

  private void forEachKey(LeaseId id, Consumer<Bytes> action) {
    try (ReadView view = store.read()) {
      LeaseTable.forEachKey(view, id, action);
    }
  }

  /** Whether a committed key of the lease lies in one of {@code ranges}. */
  boolean hasKeyIn(LeaseId id, List<KeyRange> ranges) {
    try (ReadView view = store.read()) {
      return ranges.stream().anyMatch(range -> LeaseTable.hasKeyIn(view, id, range));
    }
  }

  void checkpoint(MvccWriter writer, List<Command.Remaining> entries) {
    for (Command.Remaining entry : entries) {
      LeaseCodec.Entry lease = find(entry.lease());
      if (lease != null) {
        LeaseId id = entry.lease().id();
        long remaining = entry.remainingMillis();
        LeaseCodec.Entry changed =
            new LeaseCodec.Entry(lease.ttlMillis(), remaining, lease.grantedIndex());
        writer.putLease(id, changed);
        leases.put(id, changed);
        notifications.add(() -> listener.onCheckpointed(id, remaining));
      }
    }
  }

  /** The entry of {@code lease}; null if it has ended, even if its ID was granted again. */
  private LeaseCodec.@Nullable Entry find(GrantedLease lease) {
    LeaseCodec.Entry entry = leases.get(lease.id());
    return entry != null && entry.grantedIndex() == lease.grantedIndex() ? entry : null;
  }
}
