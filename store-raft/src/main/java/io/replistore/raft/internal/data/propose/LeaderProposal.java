package io.replistore.raft.internal.data.propose;

import io.replistore.api.Result;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.EncodedCommand;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A command that is proposed once to this member's log and never retried here. The command comes
 * either from another member, which retries if necessary, or from a component of this member that
 * only acts as the leader of a specific term.
 */
final class LeaderProposal extends PendingProposal implements LogQueue.Listener {
  static final long ANY_TERM = 0;

  private final byte[] bytes;
  private final boolean setsDeadlines;
  private final long onlyInTerm;
  private final AtomicBoolean isDone = new AtomicBoolean();

  LeaderProposal(RaftProposer proposer, EncodedCommand command, long onlyInTerm, Duration timeout) {
    super(proposer, timeout);
    this.bytes = command.bytes();
    this.setsDeadlines = command.setsDeadlines();
    this.onlyInTerm = onlyInTerm;
  }

  @Override
  int length() {
    return bytes.length;
  }

  @Override
  void begin() {
    LeaderTracker.View view = proposer.leadership().view();
    if (view.isLeading() && isForwarded()) {
      proposer.log().add(bytes, view.term(), this);
    } else if (view.isLeading() && onlyInTerm == view.term()) {
      // The command has no request ID, and so must not share an entry.
      proposer.log().addAlone(bytes, view.term(), this);
    } else {
      end(null, new NotLeaderSignal());
    }
  }

  @Override
  public boolean setsDeadlines() {
    return setsDeadlines;
  }

  @Override
  public boolean isForwarded() {
    return onlyInTerm == ANY_TERM;
  }

  @Override
  public boolean isForCaller() {
    return false;
  }

  /**
   * A response to another member must be encoded, regardless of its size, and the continuation of
   * an internal command may block on the node.
   */
  @Override
  public boolean isQuick(Outcome outcome) {
    return isForwarded() && outcome instanceof Outcome.Done done && hasNoData(done.result());
  }

  private static boolean hasNoData(Result result) {
    return (result instanceof PutResult put && put.previous() == null)
        || (result instanceof DeleteResult delete && delete.previous().isEmpty())
        || (result instanceof TxnResult txn
            && txn.results().stream().allMatch(LeaderProposal::hasNoData));
  }

  @Override
  public void onApplied(Outcome outcome) {
    end(outcome, null);
  }

  @Override
  public void onNotProposed(@Nullable StoreException failure) {
    end(null, failure != null ? failure : new NotLeaderSignal());
  }

  @Override
  public void onUnknown(String reason) {
    end(null, new IndeterminateException(reason));
  }

  @Override
  void abandon(StoreException cause, IndeterminateException unknown) {
    end(null, unknown);
  }

  /**
   * Fails with a signal instead of {@code cause}, which only concerns this member. The sender then
   * retries on another member.
   */
  @Override
  Exception notProposed(StoreException cause) {
    return new NotLeaderSignal();
  }

  private void end(@Nullable Outcome outcome, @Nullable Exception failure) {
    if (isDone.compareAndSet(false, true)) {
      finish(outcome, failure);
    }
  }
}
