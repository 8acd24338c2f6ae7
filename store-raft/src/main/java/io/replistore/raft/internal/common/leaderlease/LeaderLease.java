package io.replistore.raft.internal.common.leaderlease;

import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.RaftPort;
import java.time.Duration;

/**
 * Lets a leader serve linearizable reads and renew application leases for a while without
 * contacting the other members. A leader lease starts with a round in which a majority confirms the
 * leader. Every member that confirms it promises not to help elect another leader for an election
 * timeout; see {@link VoteGuard}. The lease is shorter than that, to tolerate clock drift.
 *
 * <p>In a leadership transfer, the target starts an election as soon as the message arrives, which
 * can be much later, and ignores these promises. So after an attempted transfer there is no lease
 * for the rest of the term.
 */
public final class LeaderLease {
  /**
   * The lease duration in percent of the election timeout. The rest is the margin for clock drift.
   */
  private static final int PERCENT = 75;

  private final LeaderTracker leadership;
  private final RaftPort port;
  private final Ticker ticker;
  private final boolean isEnabled;
  private final long nanos;
  private volatile Renewal held;
  private volatile boolean isTransferring;
  private volatile long abandonedTerm;

  /**
   * A round that starts a lease if it succeeds.
   *
   * @param view the leader at its start
   * @param begin its start time
   */
  public record Renewal(LeaderTracker.View view, long begin) {}

  public LeaderLease(
      LeaderTracker leadership,
      RaftPort port,
      Ticker ticker,
      Duration electionTimeout,
      boolean on) {
    this.leadership = leadership;
    this.port = port;
    this.ticker = ticker;
    this.isEnabled = on;
    this.nanos = electionTimeout.toNanos() / 100 * PERCENT;
    this.held = new Renewal(new LeaderTracker.View(null, 0, false), ticker.nanos());
  }

  /** To be called before a round begins. */
  public Renewal beginRenewal() {
    return new Renewal(leadership.view(), ticker.nanos());
  }

  /** The round that began after {@code renewal} has succeeded. */
  public void renew(Renewal renewal) {
    // This member was the leader in the same term before and after the round, so it was confirmed.
    boolean isOurs =
        renewal.view().isLeading() && renewal.view().equals(leadership.view()) && port.isLeading();
    if (isEnabled && isOurs && renewal.begin() - held.begin() >= 0) {
      held = renewal;
    }
  }

  /** Whether this member may serve a read from its applied state now. */
  public boolean covers() {
    if (!isEnabled) {
      return false;
    }
    // Read before checking the lease: while it lasts, no other leader can have committed more.
    long committed = port.leaderReadIndex();
    Renewal renewal = held;
    return ticker.nanos() - renewal.begin() < nanos
        && renewal.view().isLeading()
        && renewal.view().equals(leadership.view())
        && renewal.view().term() > abandonedTerm
        && !isTransferring
        && port.isLeading()
        && port.appliedIndex() >= committed;
  }

  /** Whether the lease should be renewed now, so that later reads find one as well. */
  public boolean needsRenewal() {
    return ticker.nanos() - held.begin() > nanos / 2;
  }

  /** Suspends all leases until {@link #abandonThrough} is called. */
  public void beginTransfer() {
    isTransferring = true;
  }

  /** Permanently ends all leases of {@code term} and earlier terms. */
  public void abandonThrough(long term) {
    abandonedTerm = Math.max(abandonedTerm, term);
    isTransferring = false;
  }
}
