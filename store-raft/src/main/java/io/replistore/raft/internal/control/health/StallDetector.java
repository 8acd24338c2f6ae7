package io.replistore.raft.internal.control.health;

import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a member has been unable to apply writes, which limits its sessions. Two things
 * count: a disk operation that does not return, and applying nothing although another member has
 * applied more. So a member that merely trails is not stalled, and neither are members that all
 * need long for the same command.
 */
public final class StallDetector {
  private static final long NONE = Long.MAX_VALUE;

  private final Ticker ticker;
  private final MemberNode node;
  private final LongSupplier appliedElsewhere;
  private volatile @Nullable Lag lag;
  private volatile long checkBeganNanos = NONE;

  /** This member has been behind since {@code nanos}, when it had done {@code work}. */
  private record Lag(long work, long nanos) {}

  /** {@code appliedElsewhere} is the highest applied index that another member reports. */
  public StallDetector(Ticker ticker, MemberNode node, LongSupplier appliedElsewhere) {
    this.ticker = ticker;
    this.node = node;
    this.appliedElsewhere = appliedElsewhere;
  }

  /** Called after each round of reports. */
  public void onRound() {
    long work = work();
    Lag before = lag;
    if (node.appliedIndex() >= appliedElsewhere.getAsLong() || isInstallingSnapshot()) {
      lag = null;
    } else if (before == null || before.work() != work) {
      lag = new Lag(work, ticker.nanos());
    }
  }

  /** Progress within an entry is progress. */
  private long work() {
    return node.appliedIndex() + node.applySteps();
  }

  /** A member applies nothing while it catches up this way, so only its disk can show a stall. */
  public boolean isInstallingSnapshot() {
    JRaftNode running = node.get();
    return running != null && running.isInstallingSnapshot();
  }

  /** Runs a check of the disk, which counts as a stall until it returns. One at a time. */
  public void time(Runnable check) {
    checkBeganNanos = ticker.nanos();
    try {
      check.run();
    } finally {
      checkBeganNanos = NONE;
    }
  }

  /** Zero if this member makes progress. Any thread; takes no lock. */
  public Duration stalledFor() {
    long now = ticker.nanos();
    long since = Math.min(checkBeganNanos, node.syncBeganNanos().orElse(NONE));
    Lag behind = lag;
    if (behind != null && behind.work() == work()) {
      since = Math.min(since, behind.nanos());
    }
    return since >= now ? Duration.ZERO : Duration.ofNanos(now - since);
  }
}
