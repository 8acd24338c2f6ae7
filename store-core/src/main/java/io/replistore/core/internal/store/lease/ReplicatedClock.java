package io.replistore.core.internal.store.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The replicated clock of the scheduled leases, on the leader. In each term, the clock continues
 * from the stored time at the rate of the leader's monotonic clock. The replicated time is
 * therefore never ahead of an earlier leader's, and time without a leader does not count.
 *
 * <p>A deadline counts from the time in its log entry, but a TTL from the commit. A successor does
 * not know how long each commit took, so the clock bounds that time by stopping while an entry that
 * sets deadlines has waited for {@link Lessor#COMMIT_WAIT_MAX}, and the successor's begins with a
 * pause of that length.
 *
 * <p>The clock then lags. Advancing the clock alone would shorten the TTLs that began during the
 * lag, so one entry, the {@link CatchUp}, both advances the clock and moves their deadlines. Every
 * prefix of the log is therefore safe for any successor.
 *
 * <p>The clock is started once per term, even if an aborted leadership transfer interrupts the
 * term: entries with times from before the interruption may still be on their way. Thread-safe.
 */
final class ReplicatedClock implements EntryClock {
  private static final long COMMIT_WAIT_MAX_NANOS = Lessor.COMMIT_WAIT_MAX.toNanos();

  /** Bounds the heap and the size of a catch-up. With more deadlines, the lag is not made up. */
  private static final int LAGGING_MAX = 10_000;

  private final LongSupplier localNanos;

  /** The deadlines that were set during the lag. */
  @GuardedBy("this")
  private final Map<LeaseId, LocalDeadline> lagging = new LinkedHashMap<>();

  /** The unapplied entries of the latest term that set deadlines, oldest first. */
  @GuardedBy("this")
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();

  @GuardedBy("this")
  private long entryCount;

  @GuardedBy("this")
  private long latestTerm = -1;

  @GuardedBy("this")
  private boolean isRunning;

  /** The least time of the clock. Even an entry with an earlier time counts from the stored one. */
  @GuardedBy("this")
  private long startNanos;

  @GuardedBy("this")
  private long offsetNanos;

  /** The offset without the lag. */
  @GuardedBy("this")
  private long fullOffsetNanos;

  /** Whether the last entry that was applied did not have to wait long. */
  @GuardedBy("this")
  private boolean areCommitsFast;

  private record LocalDeadline(GrantedLease lease, long nanos) {
    /** Rounded up, and never zero, which a checkpoint takes for the full TTL. */
    Command.Remaining remainingAt(long localNanos) {
      return new Command.Remaining(lease, Math.max(0, nanos - localNanos) / 1_000_000 + 1);
    }
  }

  ReplicatedClock(LongSupplier localNanos) {
    this.localNanos = localNanos;
  }

  /** Starts the clock after {@code pauseNanos}, unless already started in {@code term}. */
  synchronized void start(long term, long storedNanos, long pauseNanos) {
    enter(term);
    if (term == latestTerm && !isRunning) {
      isRunning = true;
      startNanos = storedNanos;
      // Read under the lock, so that each entry without a time is older than this moment.
      offsetNanos = storedNanos - pauseNanos - localNanos.getAsLong();
      fullOffsetNanos = offsetNanos;
    }
  }

  @GuardedBy("this")
  private void enter(long term) {
    if (term > latestTerm) {
      latestTerm = term;
      isRunning = false;
      pending.clear();
      keepLag();
    }
  }

  /** The time; empty unless the clock was started in {@code term}. */
  synchronized OptionalLong nanos(long term) {
    return isRunning && term == latestTerm
        ? OptionalLong.of(Math.max(startNanos, runningNanos()))
        : OptionalLong.empty();
  }

  /** The time, which is less than the stored one during the initial pause. */
  synchronized long runningNanos() {
    return update() + offsetNanos;
  }

  /** Brings the offset up to date, and returns the local time. */
  @GuardedBy("this")
  private long update() {
    long local = localNanos.getAsLong();
    if (isRunning && !pending.isEmpty()) {
      offsetNanos = Math.min(offsetNanos, oldestPendingNanos() + COMMIT_WAIT_MAX_NANOS - local);
    } else if (lagging.isEmpty()) {
      offsetNanos = fullOffsetNanos;
    }
    return local;
  }

  /** The lead of the running clock over the local one, which shrinks while the clock is stopped. */
  synchronized long offsetNanos() {
    update();
    return offsetNanos;
  }

  /** No entry that is still to be applied sets a deadline up to this time. */
  synchronized long oldestPendingNanos() {
    Pending oldest = pending.peek();
    return oldest == null ? Long.MAX_VALUE : Math.max(startNanos, oldest.clockNanos);
  }

  @Override
  public synchronized EntryTime timeOfEntry(long term, boolean setsDeadlines) {
    enter(term);
    long local = update();
    boolean hasTime = isRunning && term == latestTerm;
    long time = hasTime ? Math.max(startNanos, local + offsetNanos) : 0;
    Pending entry =
        new Pending(
            entryCount++,
            local,
            time,
            hasTime ? OptionalLong.of(time) : OptionalLong.empty(),
            List.of());
    if (term == latestTerm && setsDeadlines) {
      pending.add(entry);
    }
    return entry;
  }

  /**
   * The deadlines of pending entries are unknown, so there must be none. The clock itself advances
   * only when the catch-up is applied, because the log may reject the entry.
   */
  @Override
  public synchronized Optional<CatchUp> catchUp(long term) {
    if (term != latestTerm || !pending.isEmpty() || !isFarBehind()) {
      return Optional.empty();
    }
    long local = update();
    List<LocalDeadline> moved = List.copyOf(lagging.values());
    Pending entry =
        new Pending(
            entryCount++,
            local,
            local + offsetNanos,
            OptionalLong.of(local + fullOffsetNanos),
            moved);
    pending.add(entry);
    List<Command.Remaining> remaining = moved.stream().map(one -> one.remainingAt(local)).toList();
    return Optional.of(new CatchUp(new Command.LeaseCheckpoint(remaining), entry));
  }

  /** With this much lag, no other entry gets the time of a catch-up before that is applied. */
  @GuardedBy("this")
  private boolean isFarBehind() {
    update();
    return fullOffsetNanos - offsetNanos > COMMIT_WAIT_MAX_NANOS;
  }

  @Override
  public synchronized boolean needsDrain() {
    return areCommitsFast && !lagging.isEmpty() && isFarBehind();
  }

  /** See {@link Lessor#onDeadline}. */
  synchronized void onDeadline(GrantedLease lease, long millis, OptionalLong entryNanos) {
    Pending oldest = pending.peek();
    if (oldest != null && !oldest.moved.isEmpty() && oldest.nanos.equals(entryNanos)) {
      advanceTo(entryNanos.orElseThrow());
      return;
    }
    long local = update();
    if (offsetNanos < fullOffsetNanos) {
      lagging.put(lease.id(), new LocalDeadline(lease, Nanos.plus(local, Nanos.ofMillis(millis))));
      if (lagging.size() > LAGGING_MAX) {
        keepLag();
      }
    }
  }

  /** The entries behind a catch-up count from its time, although they got their own later. */
  @GuardedBy("this")
  private void advanceTo(long storedNanos) {
    if (startNanos < storedNanos) {
      startNanos = storedNanos + 1; // keeps the time of the catch-up unique
      offsetNanos = Math.min(fullOffsetNanos, storedNanos - pending.getLast().localNanos);
      lagging.clear();
    }
  }

  /** The lease has no deadline on this clock, and a catch-up must not add one. */
  synchronized void onTracked(LeaseId id) {
    lagging.remove(id);
  }

  /** Gives up the time that was lost so far, which delays expiry and is always safe. */
  synchronized void keepLag() {
    fullOffsetNanos = offsetNanos;
    lagging.clear();
  }

  private synchronized long nextNumber() {
    return entryCount;
  }

  /**
   * The entries before {@code entry} in the log are removed too, so that one without a known
   * outcome cannot stop the clock for good. An older entry is not always among them, because
   * threads propose concurrently.
   */
  private synchronized void removeUpTo(Pending entry) {
    areCommitsFast = update() - entry.localNanos < COMMIT_WAIT_MAX_NANOS;
    // A catch-up reports nothing if all of its leases have ended.
    entry.moved.forEach(deadline -> lagging.remove(deadline.lease().id(), deadline));
    for (Iterator<Pending> entries = pending.iterator(); entries.hasNext(); ) {
      Pending other = entries.next();
      if (other.number > entry.number) {
        return;
      }
      if (other == entry || other.firstFollower <= entry.number) {
        entries.remove();
      }
    }
  }

  private synchronized void remove(Pending entry) {
    update();
    pending.remove(entry);
  }

  private final class Pending implements EntryTime {
    private final OptionalLong nanos;
    private final long number;
    private final long localNanos;

    /** What the clock showed. Only a catch-up has a later time. */
    private final long clockNanos;

    /** The deadlines of a catch-up; empty for other entries. */
    private final List<LocalDeadline> moved;

    /** The entries from this number on follow this entry in the log. */
    private volatile long firstFollower = Long.MAX_VALUE;

    Pending(
        long number,
        long localNanos,
        long clockNanos,
        OptionalLong nanos,
        List<LocalDeadline> moved) {
      this.number = number;
      this.localNanos = localNanos;
      this.clockNanos = clockNanos;
      this.nanos = nanos;
      this.moved = moved;
    }

    @Override
    public OptionalLong nanos() {
      return nanos;
    }

    @Override
    public void onProposed() {
      firstFollower = nextNumber();
    }

    @Override
    public void onApplied() {
      removeUpTo(this);
    }

    @Override
    public void onNotProposed() {
      remove(this);
    }
  }
}
