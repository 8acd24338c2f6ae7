package io.replistore.raft.internal.data.read;

import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Starts an extra round alongside a slow round: a hedged request.
 *
 * <p>Hedging helps not only when messages are lost. A follower may not have acknowledged the newest
 * entry yet when the leader responds. If the round uses heartbeats, the follower then only learns
 * that the entry is committed from the leader's next message, which can take a whole heartbeat
 * interval. A second round makes the leader send that message immediately. A round may also wait
 * for a promised entry, which a later round omits once the followers have declined.
 */
final class HedgedRounds {
  /** After this long a follower begins another round. The delay doubles each time. */
  static final Duration FOLLOWER_DELAY = Duration.ofMillis(2);

  /** The leader always knows what is committed, and so rarely needs another round. */
  static final Duration LEADER_DELAY = Duration.ofMillis(50);

  private final ReadIndexRounds rounds;
  private final WaitingReads reads;
  private final LeaderTracker leadership;
  private final Ticker ticker;
  private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

  HedgedRounds(
      ReadIndexRounds rounds, WaitingReads reads, LeaderTracker leadership, Ticker ticker) {
    this.rounds = rounds;
    this.reads = reads;
    this.leadership = leadership;
    this.ticker = ticker;
  }

  /** Called when a read is waiting for a round. */
  void start() {
    checkAfter(firstDelay());
  }

  private Duration firstDelay() {
    return leadership.view().isLeading() ? LEADER_DELAY : FOLLOWER_DELAY;
  }

  private void checkAfter(Duration delay) {
    if (isCheckScheduled.get() || !isCheckScheduled.compareAndSet(false, true)) {
      return;
    }
    try {
      long oldest = reads.oldest();
      ticker.schedule(delay, () -> check(oldest, delay));
    } catch (RuntimeException | Error e) {
      // Out of memory or stack overflow. The next read must retry.
      isCheckScheduled.set(false);
      throw e;
    }
  }

  private void check(long oldestBefore, Duration delay) {
    // Reset before checking, so that a round that starts afterwards is watched too.
    isCheckScheduled.set(false);
    if (reads.count() == 0 || !rounds.isInFlight()) {
      return;
    }
    if (reads.isServed(oldestBefore)) {
      // The reads that wait now have come later, and get the full delay.
      checkAfter(firstDelay());
    } else {
      checkAfter(delay.compareTo(LEADER_DELAY) < 0 ? delay.multipliedBy(2) : delay);
      rounds.beginExtraRound();
    }
  }
}
