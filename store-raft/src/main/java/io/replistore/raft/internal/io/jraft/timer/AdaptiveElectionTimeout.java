package io.replistore.raft.internal.io.jraft.timer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;

/**
 * How long a follower waits for its leader before it starts an election, a candidate for votes, and
 * a leader for a quorum: the configured election timeout, or longer while the members are slow.
 *
 * <p>Raft requires this timeout to be much longer than a round trip. On a busy machine a round trip
 * can take as long as the election timeout; live members then consider each other dead, and no
 * election succeeds. So this class keeps a moving average of the round-trip time and makes the
 * timeout at least {@link #ROUND_TRIPS} times as long. A dead leader does not respond, so it has no
 * effect. Neither does a single partition or pause, however long: it counts as one sample of at
 * most {@link #SAMPLE_TIMEOUTS_MAX} timeouts.
 */
public final class AdaptiveElectionTimeout {
  /** The minimum ratio of the timeout to the round-trip time. */
  private static final int ROUND_TRIPS = 5;

  /** The longest timeout is this many times the configured one. */
  private static final int STRETCH_MAX = 8;

  /** How long round trips must stay fast before the timeout is halved. */
  private static final Duration CALM = Duration.ofSeconds(5);

  /** The leader sends this many heartbeats in a configured election timeout. */
  public static final int HEARTBEATS = 3;

  /** The weight of the newest sample in the average. */
  private static final double WEIGHT = 1.0 / 16;

  /** Small enough that one such sample, with its {@link #WEIGHT}, does not raise the timeout. */
  private static final int SAMPLE_TIMEOUTS_MAX = 2;

  private static final Duration VOTE_TIMEOUT = Duration.ofHours(1);

  private final Ticker ticker;
  private final long configuredNanos;
  private final long heartbeatNanos;

  @GuardedBy("this")
  private Runnable listener = () -> {};

  @GuardedBy("this")
  private double averageNanos;

  @GuardedBy("this")
  private int stretch = 1;

  @GuardedBy("this")
  private long neededAt;

  @GuardedBy("this")
  private long leaderTerm = -1;

  @GuardedBy("this")
  private long respondedAt;

  @GuardedBy("this")
  private long receivedAt;

  @GuardedBy("this")
  private long countedAt;

  @GuardedBy("this")
  private long longestSilence;

  @GuardedBy("this")
  private long outageEndedAt;

  public AdaptiveElectionTimeout(Ticker ticker, Duration electionTimeout) {
    this.ticker = ticker;
    this.configuredNanos = electionTimeout.toNanos();
    this.heartbeatNanos = configuredNanos / HEARTBEATS;
    this.respondedAt = ticker.nanos() - heartbeatNanos;
    this.outageEndedAt = ticker.nanos();
  }

  /** The time between two heartbeats to a voter. */
  public Duration heartbeatInterval() {
    return Duration.ofNanos(heartbeatNanos);
  }

  /** Calls {@code changed} whenever the timeout changes, on any thread. */
  public synchronized void whenChanged(Runnable changed) {
    listener = changed;
  }

  public synchronized Duration timeout() {
    return Duration.ofNanos(configuredNanos * stretch);
  }

  /** Advice for an operator if slow round trips have raised the timeout; empty otherwise. */
  public synchronized Optional<String> slowness() {
    return stretch == 1
        ? Optional.empty()
        : Optional.of(
            "slow responses have raised the election timeout to "
                + timeout().toMillis()
                + " ms; if this persists, give the members more CPU, a faster network or a longer electionTimeout");
  }

  /** The number of heartbeats per current timeout. The heartbeat interval stays constant. */
  public synchronized int heartbeats() {
    return HEARTBEATS * stretch;
  }

  /**
   * How long to wait for the response to a vote request. A vote counts until its term is decided,
   * so only a hung disk exceeds its limit. A pre-vote that arrives after the {@link #timeout} can
   * still count in the next round, and measures how slow the members are.
   */
  public Duration voteTimeout(boolean isPreVote) {
    return isPreVote ? timeout().multipliedBy(4) : VOTE_TIMEOUT;
  }

  /** The send timestamp to pass to {@link #onResponse}. */
  public long now() {
    return ticker.nanos();
  }

  /** Records the response to a message that was sent at {@code sentAt}. */
  public void onResponse(long sentAt) {
    long now = ticker.nanos();
    synchronized (this) {
      // Requests that waited for a connection complete in a burst, which counts as one sample.
      if (now - respondedAt < heartbeatNanos) {
        return;
      }
      respondedAt = now;
    }
    addSample(now - sentAt);
  }

  /**
   * Records a heartbeat from the leader of {@code term}. The leader sends a heartbeat only after
   * the response to the previous one, so a gap above one interval shows a slow round trip.
   */
  public void onHeartbeat(long term) {
    long now = ticker.nanos();
    long silence;
    synchronized (this) {
      if (term != leaderTerm) {
        leaderTerm = term;
        countedAt = now;
        longestSilence = 0;
      } else {
        longestSilence = Math.max(longestSilence, now - receivedAt);
      }
      receivedAt = now;
      // Reads cause extra heartbeats, which must not hide long gaps between the others.
      if (now - countedAt < heartbeatNanos) {
        return;
      }
      countedAt = now;
      silence = longestSilence;
      longestSilence = 0;
    }
    addSample(Math.max(0, silence - heartbeatNanos));
  }

  private void addSample(long nanos) {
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

  /** Increases immediately, decreases step by step. */
  @GuardedBy("this")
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
