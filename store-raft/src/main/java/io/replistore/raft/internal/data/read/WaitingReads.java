package io.replistore.raft.internal.data.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.Sweep;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads waiting for a ReadIndex round, numbered in arrival order. */
final class WaitingReads {
  /** A number that no read has. */
  static final long NONE = 0;

  /** The sweep interval; a read times out at most this much late. */
  static final Duration SWEEP = Duration.ofMillis(20);

  private final LeaderTracker leadership;
  private final MemberClock clock;
  private final Ticker ticker;
  private final Sweep sweep;
  private final int max;

  @GuardedBy("this")
  private final Deque<Read> reads = new ArrayDeque<>();

  @GuardedBy("this")
  private long newest = NONE;

  @GuardedBy("this")
  private long lastServed = NONE;

  @GuardedBy("this")
  private @Nullable StoreException rejection;

  private record Read(long number, Deadline deadline, CompletableFuture<Void> future) {}

  WaitingReads(LeaderTracker leadership, MemberClock timing, int max) {
    this.leadership = leadership;
    this.clock = timing;
    this.ticker = timing.ticker();
    this.max = max;
    this.sweep = new Sweep(ticker, SWEEP, this::endExpired, () -> count() > 0);
  }

  /** Completes when a round has served this read, or fails, at the latest after {@code timeout}. */
  CompletableFuture<Void> add(Duration timeout) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    synchronized (this) {
      if (rejection != null) {
        return CompletableFuture.failedFuture(rejection);
      }
      if (reads.size() >= max) {
        return CompletableFuture.failedFuture(new OverloadedException("waitingReadsMax", max));
      }
      reads.add(new Read(++newest, clock.deadline(timeout), future));
    }
    sweep.start();
    return future;
  }

  synchronized int count() {
    return reads.size();
  }

  /** The number of the oldest waiting read, or {@link #NONE}. */
  synchronized long oldest() {
    Read first = reads.peek();
    return first == null ? NONE : first.number;
  }

  /** The number of the newest read, even if that read no longer waits. */
  synchronized long newest() {
    return newest;
  }

  /** Whether a round has covered the read with this number. A timeout does not count. */
  synchronized boolean isServed(long number) {
    return number <= lastServed;
  }

  /** Removes all reads up to number {@code last}; the caller completes them. */
  synchronized List<CompletableFuture<Void>> takeUpTo(long last) {
    lastServed = Math.max(lastServed, last);
    List<CompletableFuture<Void>> served = new ArrayList<>();
    for (Read first = reads.peek(); first != null && first.number <= last; first = reads.peek()) {
      served.add(first.future);
      reads.remove();
    }
    return served;
  }

  private void endExpired() {
    List<Read> expired = new ArrayList<>(0);
    synchronized (this) {
      long now = ticker.nanos();
      reads.removeIf(read -> read.deadline.nanos() <= now && expired.add(read));
    }
    expired.forEach(read -> read.future.completeExceptionally(timeoutFailure(read)));
  }

  private StoreException timeoutFailure(Read read) {
    return leadership.noLeaderOr(new DeadlineExceededException(read.deadline.timeout()));
  }

  /** Fails all waiting and future reads with {@code cause}. */
  void close(StoreException cause) {
    List<CompletableFuture<Void>> all;
    synchronized (this) {
      rejection = cause;
      all = takeUpTo(newest);
    }
    all.forEach(future -> future.completeExceptionally(cause));
  }
}
