package io.replistore.core.internal.store.mvcc;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec.Clock;
import io.replistore.core.internal.store.codec.ScheduleCodec.Due;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The leases and the replicated clock as the apply thread sees them: the stored leases, and the
 * changes of the current batch. Only those changes are on the heap. Other threads may read the
 * counts, and find a lease with {@link StoredLeases}.
 */
public final class LeaseTable {
  /** With this many changes, a batch is committed before its next request. */
  private static final int CHANGES_MAX = 4_096;

  /** Spares most reads of a session's lease, whose keys come and go. */
  private static final int RECENT_COUNT = 256;

  /** How far to search for free IDs: the IDs of about 65,000 revisions. */
  private static final long FREE_SPAN_MASK = (1L << 32) - 1;

  private Map<LeaseId, Change> changes = new LinkedHashMap<>();
  private final @Nullable Read[] recent = new Read[RECENT_COUNT];

  /** No stored lease has an ID from here to {@link #freeEnd}, which spares each put two reads. */
  private long freeStart;

  private long freeEnd;
  private @Nullable Clock writtenClock;
  private volatile @Nullable Clock clock;
  private final AtomicLong tracked = new AtomicLong();
  private volatile boolean hasUnreportedEnds;
  private LongStream.Builder unlistedTracked = LongStream.builder();
  private long unlistedScheduled;
  private boolean hasUnlisted;

  /**
   * The stored form of a lease, and its form after the commit; null where the lease does not exist.
   */
  private record Change(LeaseCodec.@Nullable Entry stored, LeaseCodec.@Nullable Entry next) {}

  private record Read(long id, LeaseCodec.@Nullable Entry stored) {}

  public LeaseTable(ReadView view) {
    reload(view);
  }

  /** Continues from the leases in {@code view}. */
  public void reload(ReadView view) {
    freeEnd = freeStart;
    unlistedTracked = LongStream.builder();
    unlistedScheduled = 0;
    changes = new LinkedHashMap<>();
    Arrays.fill(recent, null);
    writtenClock = StoredLeases.clock(view.snapshot());
    clock = writtenClock;
    tracked.set(0);
    StoredLeases.forEachTracked(view.snapshot(), (id, lease) -> tracked.incrementAndGet());
  }

  /** Whether the replicated clock was ever used. */
  public boolean hasClock() {
    return clock != null;
  }

  public Clock clock() {
    return Objects.requireNonNullElse(clock, Clock.ZERO);
  }

  /**
   * Moves the clock to {@code nanos} unless the clock is already later, and returns the clock's
   * time.
   */
  public long advanceTo(long nanos) {
    Clock advanced = clock().advancedTo(nanos);
    clock = advanced;
    return advanced.nanos();
  }

  /** The number of all leases. */
  public long size() {
    return trackedCount() + clock().leases();
  }

  /** The number of leases that a leader must hold on its heap. */
  public long trackedCount() {
    return tracked.get();
  }

  /**
   * Whether the end of a tracked lease may be readable, although the leader still tracks the lease.
   */
  public boolean hasUnreportedEnds() {
    return hasUnreportedEnds;
  }

  /** All changes were reported to the lessor. */
  public void onReported() {
    hasUnreportedEnds = false;
  }

  /** The lease {@code id}, or null if there is none. */
  public LeaseCodec.@Nullable Entry get(MvccWriter writer, LeaseId id) {
    return changeOf(writer, id).next();
  }

  private Change changeOf(MvccWriter writer, LeaseId id) {
    Change change = changes.get(id);
    if (change != null) {
      return change;
    }
    if (isKnownFree(id)) {
      return new Change(null, null);
    }
    Read read = recent[slot(id)];
    if (read == null || read.id() != id.value()) {
      read = new Read(id.value(), StoredLeases.find(writer, id));
      recent[slot(id)] = read;
    }
    return new Change(read.stored(), read.stored());
  }

  private boolean isKnownFree(LeaseId id) {
    return id.value() >= freeStart && id.value() < freeEnd;
  }

  /** Announces lookups of ascending IDs, from the positive {@code id} on. Only affects speed. */
  public void expectGrantsFrom(MvccWriter writer, LeaseId id) {
    if (!isKnownFree(id)) {
      freeStart = id.value();
      freeEnd = StoredLeases.firstId(writer, freeStart, freeStart | FREE_SPAN_MASK);
    }
  }

  private static int slot(LeaseId id) {
    return (int) ((id.value() * 0x9E3779B97F4A7C15L) >>> 56) % RECENT_COUNT;
  }

  /** Adds or replaces a lease. */
  public void put(MvccWriter writer, LeaseId id, LeaseCodec.Entry lease) {
    change(writer, id, lease);
    writer.addLeases(1);
    if (lease.isScheduled()) {
      clock = clock().plusLease(lease.deadlineNanos());
    } else {
      tracked.incrementAndGet();
    }
  }

  /** Removes a lease. The caller deletes its keys. */
  public void remove(MvccWriter writer, LeaseId id) {
    change(writer, id, null);
  }

  private void change(MvccWriter writer, LeaseId id, LeaseCodec.@Nullable Entry next) {
    Change before = changeOf(writer, id);
    changes.put(id, new Change(before.stored(), next));
    LeaseCodec.Entry replaced = before.next();
    if (replaced != null) {
      subtract(writer, replaced.isScheduled());
    }
  }

  private void subtract(MvccWriter writer, boolean isScheduled) {
    writer.addLeases(-1);
    if (isScheduled) {
      clock = clock().minusLease();
    } else {
      tracked.decrementAndGet();
      hasUnreportedEnds = true;
    }
  }

  /**
   * Removes a lease with little or no heap, for very large deletes. The lease is still found until
   * the commit. The request must end with {@link #endUnlisted}.
   *
   * @return false if the lease must be removed by {@link #remove} instead
   */
  public boolean removeUnlisted(MvccWriter writer, LeaseId id) {
    LeaseCodec.Entry lease = get(writer, id);
    if (lease == null || changes.containsKey(id)) {
      return false;
    }
    if (lease.isScheduled()) {
      writer.deleteLeaseUnlisted(id, lease);
      unlistedScheduled++;
    } else {
      // Not in a part, because only scheduled leases have undo records.
      unlistedTracked.add(id.value());
    }
    return true;
  }

  /**
   * Counts the unlisted leases as removed, and returns the IDs of the tracked leases among them. A
   * commit must follow.
   */
  public long[] endUnlisted(MvccWriter writer) {
    for (; unlistedScheduled > 0; unlistedScheduled--) {
      subtract(writer, true);
    }
    long[] ids = unlistedTracked.build().toArray();
    unlistedTracked = LongStream.builder();
    Arrays.stream(ids).forEach(id -> subtract(writer, false));
    writer.atCommit(
        batch -> Arrays.stream(ids).forEach(id -> batch.delete(Table.LEASES, LeaseCodec.key(id))));
    hasUnlisted = true;
    return ids;
  }

  /**
   * The first {@code countMax} leases with a deadline up to {@code dueNanos}, which the caller must
   * remove. Reads only committed data, so no changes may be pending.
   *
   * @param lookaheadMillis how far to search for the next deadline, which bounds the tombstones
   *     that are skipped; positive
   */
  public List<LeaseId> takeDue(
      MvccWriter writer, long dueNanos, int countMax, long lookaheadMillis) {
    Clock now = clock();
    List<LeaseId> due = new ArrayList<>();
    if (now.leases() == 0 || now.head().nanos() > dueNanos) {
      return due;
    }
    Due head = Due.at(ScheduleCodec.after(now.nanos(), lookaheadMillis));
    try (StorageIterator at =
        writer
            .snapshot()
            .iterator(Table.LEASES, ScheduleCodec.key(now.head()), ScheduleCodec.key(head))) {
      for (; at.isValid(); at.next()) {
        Due next = ScheduleCodec.due(at.key());
        if (next.nanos() > dueNanos || due.size() == countMax) {
          head = next;
          break;
        }
        due.add(LeaseId.of(next.id()));
      }
    }
    clock = now.withHead(head);
    return due;
  }

  /** Whether the changes must be committed before the next request. */
  public boolean isFull() {
    return hasUnlisted || changes.size() >= CHANGES_MAX;
  }

  /** Writes the changes to {@code writer}, which is about to be committed. */
  public void writeTo(MvccWriter writer) {
    Clock now = clock;
    if (now != null && !now.equals(writtenClock)) {
      writer.atCommit(batch -> StoredLeases.putClock(batch, now));
      writtenClock = now;
    }
    if (hasUnlisted) {
      hasUnlisted = false;
      Arrays.fill(recent, null);
    }
    if (!changes.isEmpty()) {
      Map<LeaseId, Change> written = changes;
      changes = new LinkedHashMap<>();
      writer.atCommit(batch -> written.forEach((id, change) -> write(batch, id, change)));
    }
  }

  private void write(StorageBatch batch, LeaseId id, Change change) {
    LeaseCodec.Entry stored = change.stored();
    LeaseCodec.Entry next = change.next();
    if (stored != null) {
      StoredLeases.delete(batch, id.value(), stored);
    }
    if (next != null) {
      StoredLeases.put(batch, id.value(), next);
    }
    recent[slot(id)] = new Read(id.value(), next);
    if (isKnownFree(id)) {
      freeStart = id.value() + 1;
    }
  }
}
