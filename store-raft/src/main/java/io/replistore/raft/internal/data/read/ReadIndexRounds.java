package io.replistore.raft.internal.data.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * ReadIndex rounds, in which a quorum confirms the leader. All reads that wait when a round begins
 * share that round. A read that arrives during a round waits for the next round, because a round
 * proves nothing about writes that were acknowledged after its start.
 */
final class ReadIndexRounds {
  private static final int ROUNDS_MAX = 8;

  private final LeaderTracker leadership;
  private final LeaderLease lease;
  private final RaftReadBarrier.Confirmation confirmation;
  private final WaitingReads reads;
  private final Retries retries;
  private final HedgedRounds hedge;

  @GuardedBy("this")
  private final List<Round> inFlight = new ArrayList<>();

  @GuardedBy("this")
  private boolean isRetrying;

  @GuardedBy("this")
  private final Backoff backoff = Retries.backoff();

  /** A round; compared by identity. */
  private static final class Round {
    /** The last read that this round serves. */
    final long newestRead;

    /** Whether this round failed to start, so that its end may never be reported. */
    volatile boolean hasFailed;

    Round(long newestRead) {
      this.newestRead = newestRead;
    }
  }

  /** Rounds for {@code reads}, each of which renews {@code lease}. */
  ReadIndexRounds(
      LeaderTracker leadership,
      LeaderLease lease,
      RaftReadBarrier.Confirmation confirmation,
      WaitingReads reads,
      MemberClock timing) {
    this.leadership = leadership;
    this.lease = lease;
    this.confirmation = confirmation;
    this.reads = reads;
    this.retries = timing.retries();
    this.hedge = new HedgedRounds(this, reads, leadership, timing.ticker());
    leadership.addListener(view -> abandonRounds());
  }

  /** Starts a round unless a round is in progress or about to start. */
  void beginIfIdle() {
    run(nextIfIdle());
  }

  /** Like {@link #beginIfIdle}, but only if a read is waiting, and with hedging. */
  void beginIfAwaited() {
    if (reads.count() > 0) {
      run(nextIfIdle());
      hedge.start();
    }
  }

  /** Starts an extra round alongside the rounds in progress. */
  void beginExtraRound() {
    run(extraRound());
  }

  synchronized boolean isInFlight() {
    inFlight.removeIf(round -> round.hasFailed);
    return !inFlight.isEmpty();
  }

  private synchronized @Nullable Round nextIfIdle() {
    return !isInFlight() && !isRetrying ? newRound() : null;
  }

  private synchronized @Nullable Round extraRound() {
    return inFlight.size() < ROUNDS_MAX ? newRound() : null;
  }

  /** A round for all reads that wait now. The caller holds the lock. */
  @GuardedBy("this")
  private Round newRound() {
    Round round = new Round(reads.newest());
    inFlight.add(round);
    return round;
  }

  /** Runs a round. The caller must not hold the lock. */
  private void run(@Nullable Round round) {
    if (round == null) {
      return;
    }
    LeaderTracker.View view = leadership.view();
    if (!view.isLeading() && !leadership.isFollowing()) {
      // There is no known leader to ask. This includes a new leader, even in a single-member
      // cluster, that has not committed an entry of its term yet.
      end(round, false, view);
      return;
    }
    try {
      confirm(round, view);
    } catch (RuntimeException | Error e) {
      // Out of memory, or a full stack that may not fit a call: set the flag first.
      round.hasFailed = true;
      end(round, false, view);
      throw e;
    }
  }

  private void confirm(Round round, LeaderTracker.View view) {
    LeaderLease.Renewal renewal = lease.beginRenewal();
    confirmation.begin(
        view,
        success -> {
          if (success) {
            lease.renew(renewal);
          }
          end(round, success, view);
        });
  }

  /** If a round failed to start and still gets a response, only the first call counts. */
  private void end(Round round, boolean success, LeaderTracker.View requested) {
    List<CompletableFuture<Void>> served = success ? reads.takeUpTo(round.newestRead) : List.of();
    // Complete first: most readers return immediately, and then all share the next round.
    served.forEach(read -> read.complete(null));
    run(next(round, success, requested));
  }

  /** Decides what follows {@code ended}: the next round now, a delayed retry, or nothing. */
  private synchronized @Nullable Round next(
      Round ended, boolean success, LeaderTracker.View requested) {
    if (success) {
      backoff.reset();
      // The earlier rounds have no reads left, and may never end, so they must not delay the next.
      while (inFlight.indexOf(ended) > 0) {
        inFlight.removeFirst();
      }
    }
    inFlight.remove(ended);
    if (reads.count() == 0 || isInFlight() || isRetrying) {
      return null;
    }
    if (success) {
      return newRound();
    }
    Duration delay = backoff.next();
    retryBy(() -> retries.after(delay, leadership.changeFrom(requested), this::retry));
    return null;
  }

  /**
   * The leader has changed. Rounds with the former leader may never end, so they no longer count.
   */
  private synchronized void abandonRounds() {
    inFlight.clear();
    if (reads.count() > 0 && !isRetrying) {
      retryBy(() -> retries.soon(this::retry));
    }
  }

  /** Schedules {@link #retry} through {@code way}. */
  @GuardedBy("this")
  private void retryBy(Runnable way) {
    isRetrying = true;
    try {
      way.run();
    } catch (RuntimeException | Error e) {
      // The next read has to begin the round.
      isRetrying = false;
      throw e;
    }
  }

  private void retry() {
    synchronized (this) {
      isRetrying = false;
    }
    beginIfAwaited();
  }
}
