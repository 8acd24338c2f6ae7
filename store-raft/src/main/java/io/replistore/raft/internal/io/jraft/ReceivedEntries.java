package io.replistore.raft.internal.io.jraft;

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
final class ReceivedEntries {
  private final LongUnaryOperator termAt;
  private final LongSupplier committedIndex;
  private final LongConsumer onCommitted;

  /** The end of the last accepted append, and the term of its leader. */
  private volatile LogId last = new LogId();

  /** The highest commit point of any response, which may have overtaken its entry. */
  private final AtomicReference<CommitPoint> reported =
      new AtomicReference<>(new CommitPoint(0, 0));

  /** The entry of the leader's last promise; see {@link EarlyCommit}. */
  private volatile LogId promised = new LogId();

  /** The end of the last acknowledged append, and the term of its leader. */
  private volatile LogId acknowledged = new LogId();

  ReceivedEntries(LongUnaryOperator termAt, LongSupplier committedIndex, LongConsumer onCommitted) {
    this.termAt = termAt;
    this.committedIndex = committedIndex;
    this.onCommitted = onCommitted;
  }

  /** The node has accepted the entries of {@code append}, and is writing them to its log. */
  void onAccepted(AppendEntriesRequest append) {
    last = new LogId(append.getPrevLogIndex() + append.getEntriesCount(), append.getTerm());
    advanceTo(Objects.requireNonNull(reported.get()));
    commitEarly(); // The log thread may have acknowledged the entries already.
  }

  /** The node has synced the entries of an append up to {@code end}, and has acknowledged them. */
  void onAcknowledged(LogId end) {
    acknowledged = end;
    commitEarly();
  }

  /** The leader has promised {@code entry}. The promise may have overtaken the entry. */
  void onPromise(LogId entry) {
    promised = entry;
    commitEarly();
  }

  private void commitEarly() {
    LogId entry = promised;
    if (EarlyCommit.commits(entry, acknowledged)) {
      advanceTo(new CommitPoint(entry.getIndex(), entry.getTerm()));
    }
  }

  /** The leader has reported {@code commit} in a response. */
  void commit(CommitPoint commit) {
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
