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

  /** The leases of single keys that have lost their key in the current request. */
  private final List<LeaseId> orphans = new ArrayList<>();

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
    add(writer, id, new LeaseCodec.Entry(ttlMillis, 0, index));
  }

  private void add(MvccWriter writer, LeaseId id, LeaseCodec.Entry lease) {
    writer.addLease(id, lease);
    leases.put(id, lease);
    GrantedLease granted = new GrantedLease(id, lease.grantedIndex());
    Runnable reported = () -> listener.onGranted(granted, lease.ttlMillis());
    notifications.add(reported);
    grants.put(id, reported);
  }

  /** The leases as the puts of log entry {@code index} use them. */
  RequestApplier.Leases ofPuts(MvccWriter writer, long index) {
    return new RequestApplier.Leases() {
      @Override
      public boolean exists(LeaseId id) {
        return leases.contains(id);
      }

      @Override
      public LeaseId grantForKey(LeaseId preferred, long ttlMillis) {
        LeaseId id = preferred;
        while (leases.contains(id)) {
          id = LeaseId.of(id.value() % Long.MAX_VALUE + 1);
        }
        add(writer, id, new LeaseCodec.Entry(ttlMillis, 0, index, true));
        return id;
      }

      @Override
      public void onAttached(LeaseId id) {
        LeaseCodec.Entry lease = leases.get(id);
        if (lease != null && lease.isOfKey()) {
          // A lease that keys share must not end with one of them.
          replace(
              writer,
              id,
              new LeaseCodec.Entry(
                  lease.ttlMillis(), lease.remainingMillis(), lease.grantedIndex()));
        }
      }
    };
  }

  private void replace(MvccWriter writer, LeaseId id, LeaseCodec.Entry changed) {
    writer.putLease(id, changed);
    leases.put(id, changed);
  }

  /** See {@link MvccWriter#whenDetached}. */
  void onDetached(long lease) {
    if (isOfKey(LeaseId.of(lease))) {
      orphans.add(LeaseId.of(lease));
    }
  }

  /**
   * Ends the leases that have lost their key. A later put of the request may have taken one over.
   */
  void endOrphans(MvccWriter writer) {
    for (LeaseId id : orphans) {
      if (isOfKey(id)) {
        remove(writer, id);
      }
    }
    orphans.clear();
  }

  private boolean isOfKey(LeaseId id) {
    LeaseCodec.Entry lease = leases.get(id);
    return lease != null && lease.isOfKey();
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
    remove(writer, id);
  }

  private void remove(MvccWriter writer, LeaseId id) {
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
        replace(
            writer,
            id,
            new LeaseCodec.Entry(
                lease.ttlMillis(), remaining, lease.grantedIndex(), lease.isOfKey()));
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
