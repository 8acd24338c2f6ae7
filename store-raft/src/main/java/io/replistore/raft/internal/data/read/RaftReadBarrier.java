package io.replistore.raft.internal.data.read;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.StackGuard;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Makes reads linearizable: by the leader's lease while the lease is valid, otherwise by ReadIndex.
 */
public final class RaftReadBarrier implements ReadBarrier {
  private static final CompletableFuture<Void> FRESH = CompletableFuture.completedFuture(null);

  private final LeaderLease lease;
  private final WaitingReads reads;
  private final ReadIndexRounds rounds;

  @FunctionalInterface
  public interface Confirmation {
    /** Confirms the leader of {@code view} with a quorum; see {@link RaftPort#readIndex}. */
    void begin(LeaderTracker.View view, RaftPort.ReadListener listener);
  }

  /**
   * A barrier for reads: when a wait completes, everything committed before the read is applied.
   */
  public RaftReadBarrier(
      LeaderTracker leadership,
      LeaderLease lease,
      RaftPort port,
      MemberClock timing,
      int waitingMax) {
    this(leadership, lease, (view, listener) -> port.readIndex(listener), timing, waitingMax);
  }

  public RaftReadBarrier(
      LeaderTracker leadership,
      LeaderLease lease,
      Confirmation confirmation,
      MemberClock timing,
      int waitingMax) {
    this.lease = lease;
    this.reads = new WaitingReads(leadership, timing, waitingMax);
    this.rounds = new ReadIndexRounds(leadership, lease, confirmation, reads, timing);
  }

  @Override
  public CompletableFuture<Void> await(Duration timeout) {
    if (lease.covers()) {
      if (lease.needsRenewal()) {
        StackGuard.check();
        rounds.beginIfIdle();
      }
      return FRESH;
    }
    StackGuard.check();
    CompletableFuture<Void> served = reads.add(timeout);
    rounds.beginIfAwaited();
    return served;
  }

  public int waitingCount() {
    return reads.count();
  }

  /** Fails all waiting and future reads with {@code cause}. */
  public void close(StoreException cause) {
    reads.close(cause);
  }
}
