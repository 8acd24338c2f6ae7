package io.replistore.raft.internal.data.propose;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.context.LeaderTracker;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A command that was proposed and whose outcome is not known yet. */
abstract class PendingProposal implements OpenRequests.Request {
  final RaftProposer proposer;
  private final Deadline deadline;
  private final CompletableFuture<Outcome> future = new CompletableFuture<>();

  /** The proposal's share of the budget for pending bytes; set before {@link #begin}. */
  int bytesTaken;

  /** What kept the last attempt from being sent, and so explains a timeout. */
  volatile @Nullable StoreException delayedBy;

  PendingProposal(RaftProposer proposer, Duration timeout) {
    this.proposer = proposer;
    this.deadline = proposer.deadline(timeout);
  }

  CompletableFuture<Outcome> future() {
    return future;
  }

  /** The size of the command in the log. */
  abstract int length();

  /** Proposes the command. Called once. */
  abstract void begin();

  /**
   * Ends the wait now: with {@code cause} if the command is certainly in no log, otherwise with
   * {@code unknown}.
   */
  abstract void abandon(StoreException cause, IndeterminateException unknown);

  /** The failure to report if the command is in no log because of {@code cause}. */
  abstract Exception notProposed(StoreException cause);

  /** Called when the leader changes. */
  void onLeadership(LeaderTracker.View view) {}

  final Deadline deadline() {
    return deadline;
  }

  @Override
  public final long deadlineNanos() {
    return deadline.nanos();
  }

  @Override
  public final void expire() {
    LeaderTracker leadership = proposer.leadership();
    boolean isLeaderKnown = leadership.view().leader() != null;
    StoreException cause =
        isLeaderKnown
            ? new UnavailableException(
                "no leader accepted the write before the timeout; it was not applied")
            : leadership.noLeader();
    // A leader has accepted a command that was proposed, so that cause would be misleading.
    abandon(
        Objects.requireNonNullElse(delayedBy, cause),
        new IndeterminateException(
            "the write was proposed, but timed out before its outcome was known",
            isLeaderKnown ? null : cause));
  }

  /**
   * Frees this proposal's place among the pending proposals, then completes the future. Called
   * once.
   */
  final void finish(@Nullable Outcome outcome, @Nullable Throwable failure) {
    proposer.onFinished(this);
    if (outcome != null) {
      future.complete(outcome);
    } else if (failure != null) {
      future.completeExceptionally(Futures.cause(failure));
    }
  }
}
