package io.replistore.core.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The replicated clock as a leader reads it. In each term, it continues from the stored time at the
 * rate of the leader's monotonic clock. It is therefore never ahead of an earlier leader's, and
 * time without a leader does not count.
 *
 * <p>A deadline counts from the time in its log entry, but a TTL from the commit. A successor does
 * not know how long each commit took, so the clock bounds that: it stops while an entry has waited
 * for {@link Lessor#COMMIT_WAIT_MAX}, and the successor's begins with a pause of that length.
 *
 * <p>It is started once per term, even if an aborted leadership transfer interrupts the term:
 * entries with times from before the interruption may still be on their way. Thread-safe.
 */
final class TermClock {
  private static final long COMMIT_WAIT_MAX_NANOS = Lessor.COMMIT_WAIT_MAX.toNanos();

  private final LongSupplier localNanos;

  /** The entries of the latest term that are not applied yet, oldest first. */
  @GuardedBy("this")
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();

  @GuardedBy("this")
  private long entryCount;

  @GuardedBy("this")
  private long latestTerm = -1;

  @GuardedBy("this")
  private boolean isRunning;

  @GuardedBy("this")
  private long startNanos;

  @GuardedBy("this")
  private long offsetNanos;

  TermClock(LongSupplier localNanos) {
    this.localNanos = localNanos;
  }

  /** Starts the clock after {@code pauseNanos}, unless it runs in {@code term}. */
  synchronized void start(long term, long storedNanos, long pauseNanos) {
    enter(term);
    if (term == latestTerm && !isRunning) {
      isRunning = true;
      startNanos = storedNanos;
      // Read under the lock, so that each entry without a time is older than this moment.
      offsetNanos = storedNanos - pauseNanos - localNanos.getAsLong();
    }
  }

  @GuardedBy("this")
  private void enter(long term) {
    if (term > latestTerm) {
      latestTerm = term;
      isRunning = false;
      pending.clear();
    }
  }

  /** The time; empty unless it was started in {@code term}. */
  synchronized OptionalLong nanos(long term) {
    return isRunning && term == latestTerm
        ? OptionalLong.of(Math.max(startNanos, runningNanos()))
        : OptionalLong.empty();
  }

  /** The time, which is less than the stored one during the initial pause. */
  synchronized long runningNanos() {
    return catchUp() + offsetNanos;
  }

  /** Takes the time for which the clock was stopped off the offset, and returns the local time. */
  @GuardedBy("this")
  private long catchUp() {
    long local = localNanos.getAsLong();
    if (isRunning && !pending.isEmpty()) {
      offsetNanos = Math.min(offsetNanos, oldestPendingNanos() + COMMIT_WAIT_MAX_NANOS - local);
    }
    return local;
  }

  /** The lead of the running clock over the local one. It shrinks while the clock is stopped. */
  synchronized long offsetNanos() {
    catchUp();
    return offsetNanos;
  }

  /** No entry that is still to be applied sets a deadline up to this time. */
  synchronized long oldestPendingNanos() {
    Pending oldest = pending.peek();
    return oldest == null ? Long.MAX_VALUE : oldest.nanos().orElse(startNanos);
  }

  /** The time for an entry that is appended in {@code term} or not at all. */
  synchronized EntryTime forEntry(long term) {
    enter(term);
    Pending entry = new Pending(entryCount++, nanos(term));
    if (term == latestTerm) {
      pending.add(entry);
    }
    return entry;
  }

  private synchronized long nextNumber() {
    return entryCount;
  }

  /**
   * The entries before it in the log go too, so that one without a known outcome cannot stop the
   * clock for good. An older entry is not always among them, because threads propose concurrently.
   */
  private synchronized void removeUpTo(Pending entry) {
    catchUp();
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
    catchUp();
    pending.remove(entry);
  }

  private final class Pending implements EntryTime {
    private final OptionalLong nanos;
    private final long number;

    /** The entries from this number on follow it in the log. */
    private volatile long firstFollower = Long.MAX_VALUE;

    Pending(long number, OptionalLong nanos) {
      this.number = number;
      this.nanos = nanos;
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
