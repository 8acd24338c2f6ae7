package io.replistore.raft.internal.io.jraft.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of an {@link EarlyCommit}: holds the leader's newest promise until this
 * follower has acknowledged its entry. Thread-safe.
 *
 * <p>Reads wait for each promise, also if no follower can store the entry. So a follower that is
 * stuck <em>declines</em>: it names the promises that it has not used, and never uses them. Time
 * only decides when the follower does so, and no safety depends on it.
 */
public final class HeldPromise {
  /** How long this follower's disk may always delay reads. A healthy sync is much faster. */
  static final Duration PATIENCE = Duration.ofMillis(20);

  /** How long a slow sync counts if no other one follows. */
  static final Duration MEMORY = Duration.ofSeconds(5);

  private final LongSupplier nanos;

  @GuardedBy("this")
  private LogId acknowledged = new LogId();

  @GuardedBy("this")
  private LogId newest = new LogId();

  /** The first promise since the last one that was used; 0 if the newest one was used. */
  @GuardedBy("this")
  private long firstUnused;

  @GuardedBy("this")
  private long firstUnusedNanos;

  @GuardedBy("this")
  private @Nullable Declined declined;

  @GuardedBy("this")
  private LogId used = new LogId();

  private volatile long slowUntilNanos;
  private volatile Supplier<Duration> roundTrip = () -> Duration.ZERO;

  /**
   * This process has not used the promises of {@code term} from {@code first} to {@code last}, and
   * never will.
   */
  record Declined(long term, long first, long last) {
    boolean covers(LogId entry) {
      return entry.getTerm() == term && entry.getIndex() >= first && entry.getIndex() <= last;
    }
  }

  HeldPromise(LongSupplier nanos) {
    this.nanos = nanos;
    this.slowUntilNanos = now();
  }

  /** {@code toLeader} must not block. */
  public void setRoundTrip(Supplier<Duration> toLeader) {
    roundTrip = toLeader;
  }

  long now() {
    return nanos.getAsLong();
  }

  /** The leader has promised {@code entry}. The promise may have overtaken the entry. */
  synchronized void onPromise(LogId entry) {
    if (entry.compareTo(newest) > 0) {
      if (firstUnused == 0 || entry.getTerm() != newest.getTerm()) {
        firstUnused = entry.getIndex();
        firstUnusedNanos = now();
      }
      newest = entry;
    }
  }

  /**
   * This follower has synced an append up to {@code end}, and has acknowledged it in that term.
   *
   * @param receivedNanos when the append arrived
   */
  synchronized void onAcknowledged(LogId end, long receivedNanos) {
    long now = now();
    slowUntilNanos = isTooLong(now - receivedNanos) ? now + MEMORY.toNanos() : now;
    acknowledged = end;
    if (declined != null && end.compareTo(new LogId(declined.last(), declined.term())) >= 0) {
      // The leader commits the declined entries with this acknowledgement.
      firstUnused = declined.covers(newest) ? 0 : firstUnused;
      declined = null;
    }
  }

  /**
   * Uses the newest promise if the rule allows it; returns the newest entry that was ever allowed.
   */
  synchronized LogId use() {
    if (firstUnused != 0
        && EarlyCommit.commits(newest, acknowledged)
        && (declined == null || !declined.covers(newest))) {
      used = newest;
      firstUnused = 0;
    }
    return used;
  }

  /** Whether the last sync was too slow for this follower to offer to take promises. */
  boolean isSlow() {
    return slowUntilNanos - now() > 0;
  }

  /**
   * Declines the unused promises if the first one has waited too long.
   *
   * @return null unless this follower is stuck behind a promise that it has declined
   */
  synchronized @Nullable Declined declineIfStuck() {
    if (firstUnused != 0 && isTooLong(now() - firstUnusedNanos)) {
      declined = new Declined(newest.getTerm(), firstUnused, newest.getIndex());
    }
    return declined;
  }

  /** A promise saves a write one round trip, which is worth a wait of that length for reads. */
  private boolean isTooLong(long waitNanos) {
    return waitNanos >= PATIENCE.toNanos() && waitNanos >= roundTrip.get().toNanos();
  }
}
