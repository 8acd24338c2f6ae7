package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Commits a follower's entries when the response to a forwarded write or a read reports them as
 * committed, or by an {@link EarlyCommit}. jraft would wait for a heartbeat or the next entry.
 *
 * <p>Only entries that the leader of a term has sent in that term count. By the Log Matching
 * Property, this log equals that leader's up to any of them, and by Leader Completeness, that
 * leader has all entries that were committed by then.
 */
public final class ReceivedEntries {
  private final LongUnaryOperator termAt;
  private final LongSupplier committedIndex;
  private final LongConsumer onCommitted;

  /** The end of the last accepted append, and the term of its leader. */
  private volatile LogId last = new LogId();

  /** The highest commit point of any response, which may have overtaken its entry. */
  private final AtomicReference<CommitPoint> reported =
      new AtomicReference<>(new CommitPoint(0, 0));

  ReceivedEntries(LongUnaryOperator termAt, LongSupplier committedIndex, LongConsumer onCommitted) {
    this.termAt = termAt;
    this.committedIndex = committedIndex;
    this.onCommitted = onCommitted;
  }

  /** The node has accepted the entries of {@code append}, and is writing them to its log. */
  void onAccepted(AppendEntriesRequest append) {
    last = new LogId(append.getPrevLogIndex() + append.getEntriesCount(), append.getTerm());
    advanceTo(Objects.requireNonNull(reported.get()));
  }

  /** This follower has acknowledged {@code entry}, which the leader has promised. */
  void commitEarly(LogId entry) {
    if (entry.getIndex() > committedIndex.getAsLong()) {
      commit(new CommitPoint(entry.getIndex(), entry.getTerm()));
    }
  }

  /** The leader has reported {@code commit} in a response. */
  public void commit(CommitPoint commit) {
    expect(commit);
    advanceTo(commit);
  }

  /** Commits the entries up to {@code commit} that arrive from now on. */
  void expect(CommitPoint commit) {
    reported.updateAndGet(known -> known.index() > commit.index() ? known : commit);
  }

  private void advanceTo(CommitPoint commit) {
    LogId received = last;
    long index = Math.min(commit.index(), received.getIndex());
    // A log that has failed accepts an append without taking its entries.
    if (received.getTerm() == commit.term()
        && index > committedIndex.getAsLong()
        && termAt.applyAsLong(index) == commit.term()) {
      onCommitted.accept(index);
    }
  }
}
