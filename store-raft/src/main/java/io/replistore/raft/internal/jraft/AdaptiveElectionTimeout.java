package io.replistore.raft.internal.jraft;

import io.replistore.core.time.Ticker;
import java.time.Duration;

/**
 * How long a member waits for its leader before it stands for election, a candidate for votes, and
 * a leader for a quorum: the configured election timeout, or longer while the members are slow.
 *
 * <p>Raft only works if that time is much longer than a message and its answer take. On a busy
 * machine they can take as long as the election timeout itself. Then members that are alive take
 * each other for dead, and no election succeeds. So this class keeps the average of what they took
 * lately, and makes the timeout at least {@link #ROUND_TRIPS} times as long. A leader that is dead
 * does not respond, so it changes nothing. Neither does a single partition or pause, however long:
 * it counts as one sample of at most {@link #SAMPLE_TIMEOUTS_MAX} timeouts.
 */
public final class AdaptiveElectionTimeout {
  /** By how much the timeout is longer than a message and its answer. */
  private static final int ROUND_TRIPS = 5;

  /** The longest timeout is this many times the configured one. */
  private static final int STRETCH_MAX = 8;

  /** How long the members must have been quicker before the timeout is halved. */
  private static final Duration CALM = Duration.ofSeconds(5);

  /** The leader sends this many heartbeats in a configured election timeout. */
  static final int HEARTBEATS = 5;

  /** How much of the average the newest measurement makes up. */
  private static final double WEIGHT = 1.0 / 16;

  /** Small enough that one such sample, with its {@link #WEIGHT}, does not raise the timeout. */
  private static final int SAMPLE_TIMEOUTS_MAX = 2;

  private final Ticker ticker;
  private final long configuredNanos;
  private final long heartbeatNanos;

  // All guarded by this.
  private Runnable listener = () -> {};
  private double averageNanos;
  private int stretch = 1;
  private long neededAt;
  private long leaderTerm = -1;
  private long answeredAt;
  private long heardAt;
  private long countedAt;
  private long longestSilence;
  private long outageEndedAt;

  public AdaptiveElectionTimeout(Ticker ticker, Duration electionTimeout) {
    this.ticker = ticker;
    this.configuredNanos = electionTimeout.toNanos();
    this.heartbeatNanos = configuredNanos / HEARTBEATS;
    this.answeredAt = ticker.nanos() - heartbeatNanos;
    this.outageEndedAt = ticker.nanos();
  }

  /** Has {@code changed} called whenever the timeout has changed, on any thread. */
  synchronized void whenChanged(Runnable changed) {
    listener = changed;
  }

  /** How long to wait by now. */
  public synchronized Duration timeout() {
    return Duration.ofNanos(configuredNanos * stretch);
  }

  /** How many heartbeats the leader sends in that time: they come as often as ever. */
  synchronized int heartbeats() {
    return HEARTBEATS * stretch;
  }

  /**
   * How long to wait for a vote. One that comes after the {@link #timeout} can still count in the
   * next round, and tells how slow the members are.
   */
  public Duration voteTimeout() {
    return timeout().multipliedBy(4);
  }

  /** When a message is sent whose answer counts. */
  public long now() {
    return ticker.nanos();
  }

  /** Another member has answered a message that was sent at {@code sentAt}. */
  public void onAnswer(long sentAt) {
    long now = ticker.nanos();
    synchronized (this) {
      // All that has waited for a connection is answered at once, and counts as one.
      if (now - answeredAt < heartbeatNanos) {
        return;
      }
      answeredAt = now;
    }
    note(now - sentAt);
  }

  /**
   * The leader of {@code term} has sent a heartbeat. It sends the next one some time after the
   * answer to the last, so what passes in between tells a follower how long messages take.
   */
  void onHeartbeat(long term) {
    long now = ticker.nanos();
    long silence;
    synchronized (this) {
      if (term != leaderTerm) {
        leaderTerm = term;
        countedAt = now;
        longestSilence = 0;
      } else {
        longestSilence = Math.max(longestSilence, now - heardAt);
      }
      heardAt = now;
      // Reads bring more heartbeats, which must not hide the long pauses between others.
      if (now - countedAt < heartbeatNanos) {
        return;
      }
      countedAt = now;
      silence = longestSilence;
      longestSilence = 0;
    }
    note(Math.max(0, silence - heartbeatNanos));
  }

  private void note(long nanos) {
    Runnable changed;
    synchronized (this) {
      long now = ticker.nanos();
      long sampleMax = SAMPLE_TIMEOUTS_MAX * configuredNanos * stretch;
      if (nanos > sampleMax) {
        // A member that resumes responds to its whole backlog late, which is still one outage.
        if (now - outageEndedAt < nanos) {
          return;
        }
        outageEndedAt = now;
      }
      averageNanos += (Math.min(nanos, sampleMax) - averageNanos) * WEIGHT;
      int before = stretch;
      stretch = next(now);
      if (stretch == before) {
        return;
      }
      changed = listener;
    }
    changed.run();
  }

  /** Longer at once, shorter step by step. */
  private int next(long now) {
    int needed = 1;
    while (needed < STRETCH_MAX && averageNanos * ROUND_TRIPS > (double) configuredNanos * needed) {
      needed *= 2;
    }
    if (needed >= stretch) {
      neededAt = now;
      return needed;
    }
    if (now - neededAt < CALM.toNanos()) {
      return stretch;
    }
    neededAt = now;
    return stretch / 2;
  }
}
