package io.replistore.core.internal.store.lease;

import io.replistore.api.error.OverloadedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A lease whose deadline is tracked. A renewal only changes the deadline, and does not move the
 * lease in the wheel. The wheel then wakes it too early once, which is cheaper than moving it with
 * each renewal. Not thread-safe.
 */
final class LeaseEntry extends TimerWheel.Node {
  final GrantedLease lease;
  final LeaseId id;
  final long ttlMillis;

  /** When it expires. */
  long deadlineNanos;

  /** Whether its deadline was set by a leader change, and no renewal has moved it since. */
  boolean inherited;

  /** When it was last renewed or granted, or when this member became leader. */
  long quietSinceNanos;

  /** When its next checkpoint is due; {@link TimerWheel#NEVER} if there is none. */
  long checkpointNanos = TimerWheel.NEVER;

  /** Whether a checkpoint is queued. A renewal cancels it. */
  boolean checkpointDue;

  /**
   * Whether the replicated table holds, or may soon hold, less than the full TTL. A renewal must
   * then reset the table first, or the next leader would expire the lease early.
   */
  boolean shortened;

  /** Whether a checkpoint was applied, and no renewal has taken it off the clock since. */
  boolean isOnClock;

  /** Whether that reset is in progress. */
  boolean resetPending;

  /** Whether it is no longer tracked: it has ended, or the replicated clock has taken it over. */
  boolean ended;

  private List<CompletableFuture<Long>> waiting = List.of();

  LeaseEntry(GrantedLease lease, long ttlMillis, long deadlineNanos) {
    this.lease = lease;
    this.id = lease.id();
    this.ttlMillis = ttlMillis;
    this.deadlineNanos = deadlineNanos;
  }

  /** Whether it has expired. It can then no longer be renewed. */
  boolean isOver(long nowNanos) {
    return nowNanos >= deadlineNanos;
  }

  /** Restarts the full TTL from now. */
  void refresh(long nowNanos) {
    deadlineNanos = Nanos.plus(nowNanos, Nanos.ofMillis(ttlMillis));
    inherited = false;
    checkpointDue = false;
  }

  /** The remaining time, rounded up, so that it is only zero if the lease has expired. */
  long remainingMillis(long nowNanos) {
    return isOver(nowNanos) ? 0 : 1 + (deadlineNanos - nowNanos - 1) / 1_000_000;
  }

  /** When the wheel has to wake it next, if it is not renewed. */
  long wakeNanos() {
    return Math.min(deadlineNanos, checkpointNanos);
  }

  /** Adds a renewal that waits until the lease's end or reset is applied. */
  CompletableFuture<Long> await(int waitingMax) {
    if (waiting.size() >= waitingMax) {
      // Remove renewals that their callers have already completed, because they gave up.
      waiting.removeIf(CompletableFuture::isDone);
    }
    if (waiting.size() >= waitingMax) {
      return CompletableFuture.failedFuture(
          new OverloadedException("waitingRenewalsMax", waitingMax));
    }
    if (waiting.isEmpty()) {
      waiting = new ArrayList<>(1);
    }
    CompletableFuture<Long> renewal = new CompletableFuture<>();
    waiting.add(renewal);
    return renewal;
  }

  /** Removes and returns all waiting renewals, which the caller has to complete. */
  List<CompletableFuture<Long>> takeWaiting() {
    List<CompletableFuture<Long>> taken = waiting;
    waiting = List.of();
    return taken;
  }
}
