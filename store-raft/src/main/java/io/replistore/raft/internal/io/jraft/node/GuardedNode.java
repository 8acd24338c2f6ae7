package io.replistore.raft.internal.io.jraft.node;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.io.jraft.read.ReadingNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcUtils;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A member's jraft node. Its superclasses change the rules for elections, commits and reads. This
 * class adds adaptive timeouts, and stops the node when it fails.
 */
public final class GuardedNode extends ReadingNode {
  /** Much longer than a healthy node holds its lock. */
  private static final long BUSY_MILLIS_MAX = 500;

  private final LeaderLease lease;
  private final ThreadFailures failures = ThreadFailures.current();
  private final AdaptiveElectionTimeout electionTimeout;
  private final Object adjusting = new Object();

  private volatile Supplier<Future<?>> snapshotRefresh = super::refreshSnapshot;

  /**
   * The node does nothing until {@link JRaftNode#start} has run.
   *
   * @param guard enforces leader lease promises; empty if no leader relies on them
   * @param lease ends when leadership is transferred
   * @param electionTimeout determines how long to wait for other members
   */
  public GuardedNode(
      String group,
      PeerId self,
      Optional<VoteGuard> guard,
      LeaderLease lease,
      AdaptiveElectionTimeout electionTimeout) {
    super(group, self, guard, electionTimeout);
    this.lease = lease;
    this.electionTimeout = electionTimeout;

    // The thread that detects the change must not block on the node's lock.
    electionTimeout.whenChanged(() -> {
      var _ = RpcUtils.runInThread(this::adjustTimeouts);
    });
  }

  /** Where this node's threads report their errors. */
  ThreadFailures failures() {
    return failures;
  }

  Duration heartbeatInterval() {
    return electionTimeout.heartbeatInterval();
  }

  /**
   * jraft starts no election timer on a node that starts as a learner, not even after a promotion.
   * That node may be the only member that can win an election from the moment its log has the
   * promotion. The timer starts no election before that.
   */
  void startLearnerElectionTimer() {
    if (!isLeader(false) && logManager().getLastLogIndex() > 0) {
      electionTimer().start();
    }
  }

  @Override
  protected long learnerTimeoutMs() {
    return getOptions().getElectionTimeoutMs() + Heartbeats.learnerMillis(heartbeatInterval());
  }

  /** Applies the current value of {@link #electionTimeout}. */
  private void adjustTimeouts() {
    // Serialized, so that the latest value is applied last.
    synchronized (adjusting) {
      Duration timeout = electionTimeout.timeout();
      getRaftOptions().setMaxElectionDelayMs(JRaftOptions.electionSpreadMillis(timeout));
      getRaftOptions().setElectionHeartbeatFactor(electionTimeout.heartbeats());
      resetElectionTimeoutMs((int) timeout.toMillis());
      if (voteTimer() != null) {
        voteTimer().reset((int) timeout.toMillis());
      }
    }
  }

  /**
   * Makes this node step down and stop. The apply thread does not wait for that, because stopping
   * adds a task to its own queue, which may be full.
   */
  @Override
  public void onError(RaftException error) {
    if (fsmCaller() != null && fsmCaller().isRunningOnFSMThread()) {
      var _ = RpcUtils.runInThread(() -> stepDown(error));
    } else {
      stepDown(error);
    }
  }

  /** Retries until there is enough memory. */
  private void stepDown(RaftException error) {
    boolean isDone = false;
    while (!isDone) {
      try {
        super.onError(error);
        isDone = true;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(FailStop.PAUSE_NANOS);
      }
    }
  }

  /** {@code refresh} starts a snapshot if the last one is outdated, without blocking. */
  public void refreshSnapshotsBy(Supplier<Future<?>> refresh) {
    snapshotRefresh = refresh;
  }

  @Override
  protected Future<?> refreshSnapshot() {
    return snapshotRefresh.get();
  }

  /**
   * The deciding vote makes this node the leader. If that transition fails halfway, the other
   * members would follow a leader that cannot serve them.
   */
  @Override
  public void handleRequestVoteResponse(PeerId peer, long term, RequestVoteResponse response) {
    try {
      super.handleRequestVoteResponse(peer, term, response);
    } catch (RuntimeException | Error e) {
      FailStop.stop(this, e);
    }
  }

  @Override
  public Status transferLeadershipTo(PeerId peer) {
    lease.beginTransfer();
    try {
      return super.transferLeadershipTo(peer);
    } finally {
      lease.abandonThrough(currentTerm());
    }
  }

  /**
   * Asks {@code peer} to start an election, whatever its log. Its new term deposes this leader.
   * Needs neither the node's lock nor its apply thread.
   */
  void startElectionAt(PeerId peer) {
    lease.beginTransfer();
    try {
      boolean _ = replicatorGroup().transferLeadershipTo(peer, 0);
    } finally {
      lease.abandonThrough(currentTerm());
    }
  }

  /** Whether the node's lock is free soon. Its holder may be waiting for a stalled disk. */
  boolean canLock() {
    try {
      if (writeLock.tryLock(BUSY_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        writeLock.unlock();
        return true;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
