package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec.Clock;
import io.replistore.core.internal.store.codec.ScheduleCodec.Due;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads and writes the rows of the table of leases. */
public final class StoredLeases {
  private static final byte[] NOTHING = new byte[0];

  private StoredLeases() {}

  /** The replicated clock; null if no lease was ever scheduled. */
  public static @Nullable Clock clock(StorageSnapshot snapshot) {
    byte[] clock = snapshot.get(Table.LEASES, ScheduleCodec.clockKey());
    return clock == null ? null : ScheduleCodec.decodeClock(clock);
  }

  public static void putClock(StorageBatch batch, Clock clock) {
    batch.put(Table.LEASES, ScheduleCodec.clockKey(), ScheduleCodec.encode(clock));
  }

  /** Writes the rows of a lease. The caller counts a scheduled lease in the clock. */
  public static void put(StorageBatch batch, long id, LeaseCodec.Entry lease) {
    batch.put(Table.LEASES, key(id, lease), LeaseCodec.encode(lease));
    if (lease.isScheduled()) {
      batch.put(Table.LEASES, ScheduleCodec.key(Due.of(id, lease)), NOTHING);
    }
  }

  /** Deletes the rows that {@link #put} has written. */
  public static void delete(StorageBatch batch, long id, LeaseCodec.Entry lease) {
    batch.delete(Table.LEASES, key(id, lease));
    if (lease.isScheduled()) {
      batch.delete(Table.LEASES, ScheduleCodec.key(Due.of(id, lease)));
    }
  }

  private static byte[] key(long id, LeaseCodec.Entry lease) {
    return lease.isScheduled() ? LeaseCodec.scheduledKey(id) : LeaseCodec.key(id);
  }

  /** The lease {@code id} in {@code view}, or null if there is none. */
  public static LeaseCodec.@Nullable Entry find(KeyReader view, LeaseId id) {
    return find(view.snapshot(), id);
  }

  /** The lease {@code id} in {@code snapshot}, or null if there is none. */
  public static LeaseCodec.@Nullable Entry find(StorageSnapshot snapshot, LeaseId id) {
    byte[] lease = snapshot.get(Table.LEASES, LeaseCodec.scheduledKey(id.value()));
    if (lease == null && !id.isNone()) {
      lease = snapshot.get(Table.LEASES, LeaseCodec.key(id.value()));
    }
    return lease == null ? null : LeaseCodec.decode(lease);
  }

  /** The lowest ID of a lease between two positive IDs; {@code end} if there is none. */
  static long firstId(KeyReader view, long start, long end) {
    try (StorageIterator tracked =
            view.snapshot().iterator(Table.LEASES, LeaseCodec.key(start), LeaseCodec.key(end));
        StorageIterator scheduled =
            view.snapshot()
                .iterator(
                    Table.LEASES, LeaseCodec.scheduledKey(start), LeaseCodec.scheduledKey(end))) {
      StorageIterator first = isBefore(tracked, scheduled) ? tracked : scheduled;
      return first.isValid() ? LeaseCodec.id(first.key()) : end;
    }
  }

  /** Visits all leases in the unsigned order of their IDs. */
  public static void forEach(
      StorageSnapshot snapshot, BiConsumer<LeaseId, LeaseCodec.Entry> action) {
    try (StorageIterator tracked = tracked(snapshot);
        StorageIterator scheduled =
            snapshot.scan(Table.LEASES, LeaseCodec.scheduledKey(0), LeaseCodec.scheduledEnd())) {
      while (tracked.isValid() || scheduled.isValid()) {
        visit(isBefore(tracked, scheduled) ? tracked : scheduled, action);
      }
    }
  }

  private static boolean isBefore(StorageIterator one, StorageIterator other) {
    return !other.isValid()
        || (one.isValid()
            && Long.compareUnsigned(LeaseCodec.id(one.key()), LeaseCodec.id(other.key())) < 0);
  }

  /** Visits the leases that the leader tracks, without reading the scheduled leases. */
  public static void forEachTracked(
      StorageSnapshot snapshot, BiConsumer<LeaseId, LeaseCodec.Entry> action) {
    try (StorageIterator tracked = tracked(snapshot)) {
      while (tracked.isValid()) {
        visit(tracked, action);
      }
    }
  }

  private static StorageIterator tracked(StorageSnapshot snapshot) {
    return snapshot.scan(Table.LEASES, LeaseCodec.lowest(), LeaseCodec.end());
  }

  private static void visit(StorageIterator at, BiConsumer<LeaseId, LeaseCodec.Entry> action) {
    action.accept(LeaseId.of(LeaseCodec.id(at.key())), LeaseCodec.decode(at.value()));
    at.next();
  }

  /** The leases in {@code view}, in order. */
  public static List<LeaseId> ids(ReadView view) {
    List<LeaseId> ids = new ArrayList<>();
    forEach(view.snapshot(), (id, lease) -> ids.add(id));
    ids.sort(null);
    return ids;
  }

  /**
   * The keys attached to lease {@code id} in {@code view}, in order.
   *
   * @throws io.replistore.api.error.ResponseTooLargeException if {@code meter} rejects them
   */
  public static List<Bytes> keys(KeyReader view, LeaseId id, ResponseSize meter) {
    List<Bytes> keys = new ArrayList<>();
    forEachKey(
        view,
        id,
        key -> {
          meter.add(key.length(), 0);
          keys.add(key);
        });
    return keys;
  }

  /** Whether a key in {@code range} is attached to lease {@code id} in {@code view}. */
  public static boolean hasKeyIn(KeyReader view, LeaseId id, KeyRange range) {
    Bytes end = range.endExclusive();
    byte[] from = LeaseCodec.attachment(id.value(), range.start());
    byte[] to =
        end == null
            ? LeaseCodec.attachmentsEnd(id.value())
            : LeaseCodec.attachment(id.value(), end);
    try (StorageIterator iterator = view.snapshot().iterator(Table.LEASES, from, to)) {
      return iterator.isValid();
    }
  }

  /**
   * Calls {@code action} for each key that is attached to lease {@code id} in {@code view}, in
   * order.
   */
  public static void forEachKey(KeyReader view, LeaseId id, Consumer<Bytes> action) {
    byte[] from = LeaseCodec.attachments(id.value());
    byte[] to = LeaseCodec.attachmentsEnd(id.value());
    try (StorageIterator iterator = view.snapshot().iterator(Table.LEASES, from, to)) {
      for (; iterator.isValid(); iterator.next()) {
        action.accept(LeaseCodec.attachedKey(iterator.key()));
      }
    }
  }
}
