package io.replistore.raft.internal.io.jraft;

import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.FSMCallerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.IteratorImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.BallotBoxOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The components of a running Raft node that track its progress. The node's own methods need its
 * lock, return less, and do not work after a failure.
 *
 * @param ballots counts the acknowledgements of entries
 * @param applier calls the state machine
 */
public record NodeProgress(BallotBox ballots, FSMCaller applier, LogManager log) {
  /** The components of {@code node}, which must have loaded its log and snapshot. */
  public static NodeProgress of(NodeImpl node) {
    return new NodeProgress(node.ballotBox(), node.fsmCaller(), node.logManager());
  }

  /**
   * The newest entry that this node knows to be committed. Other members may know of newer entries.
   */
  public long committedIndex() {
    return ballots.getLastCommittedIndex();
  }

  /**
   * Makes a starting node resume after {@code index}, the last entry already reflected in the
   * member's data. By default the node would reread all entries since the last snapshot, only to
   * skip them.
   *
   * <p>After a crash the log can lack entries that were applied, or hold different entries in their
   * place. A log that has the entry with this exact term has all earlier entries too. Otherwise, or
   * if the entry holds no command, this method does nothing.
   *
   * @param term the term of that entry
   * @return the number of entries skipped
   */
  public long skipApplied(long index, long term) {
    long begin = appliedIndex();
    if (index <= begin || !(applier instanceof FSMCallerImpl caller)) {
      return 0;
    }
    // Only an iterator can set the applied index. This iterator points at the last applied entry.
    IteratorImpl last =
        new IteratorImpl(caller, log, List.of(), 0, index - 1, index, new AtomicLong());
    boolean isSame = last.isGood() && last.entry().getId().getTerm() == term;
    return isSame && last.commit() ? index - begin : 0;
  }

  /**
   * Resets a starting node's commit index to its applied index. With a single voter, jraft treats
   * the whole log as committed, also on the other members, which would then not apply the log until
   * they receive a newer entry.
   */
  public void awaitCommits() {
    BallotBoxOptions options = ballots.options();
    options.setLastCommittedIndex(appliedIndex());
    ballots.init(options);
  }

  /**
   * Makes a starting node apply the entries that {@code marks} prove committed, and the membership
   * changes that its log proves committed. A power failure can lose marks, and so roll the member
   * table back behind the Raft configuration. A candidate cannot request the votes of members that
   * its table lacks, so neither can wait for a leader.
   */
  public void replayCommitted(CommitMarks marks) {
    long marked = marks.findCommitted(lastIndex(), this::termOf);
    ballots.setLastCommittedIndex(Math.max(marked, committedConfigurationIndex()));
  }

  /**
   * The newest unapplied configuration entry that is followed by another configuration entry of the
   * same term, or else the applied index. A leader appends a configuration entry only after its
   * previous configuration entry has committed. A member enters the table at least one
   * configuration before becoming a voter.
   */
  private long committedConfigurationIndex() {
    long applied = appliedIndex();
    LogId later = log.getConfiguration(lastIndex()).getId();
    while (later.getIndex() > applied) {
      LogId earlier = log.getConfiguration(later.getIndex() - 1).getId();
      if (earlier.getTerm() == later.getTerm()) {
        return Math.max(applied, earlier.getIndex());
      }
      later = earlier;
    }
    return applied;
  }

  /**
   * Truncates the log up to the last snapshot, also on disk. jraft truncates after each snapshot,
   * but skips the truncation if the node is closing by then.
   */
  public void truncateLog() {
    log.clearBufferedLogs();
  }

  /**
   * Applies all log entries, whether or not a majority has them. Only for a node that no peer can
   * reach.
   */
  public void commitAll() {
    try {
      ballots.setLastCommittedIndex(lastIndex());
    } catch (IllegalArgumentException e) {
      // The node is already the leader, as a sole voter is immediately, and commits them itself.
    }
  }

  public long logEntries() {
    return Math.max(0, lastIndex() - log.getFirstLogIndex() + 1);
  }

  /** The term of an entry of the log; 0 if the log lacks the entry. */
  public long termOf(long index) {
    return log.getTerm(index);
  }

  public long lastIndex() {
    return log.getLastLogIndex();
  }

  /** Calls {@code listener} whenever a batch of entries was applied. */
  public void whenApplied(Runnable listener) {
    applier.addLastAppliedLogIndexListener(index -> listener.run());
  }

  /** The newest entry that was applied, so that its effects can be read. */
  public long appliedIndex() {
    return applier.getLastAppliedIndex();
  }

  /**
   * An entry that is committed and that is, like all earlier entries, durable on this member's
   * disk.
   */
  public long durableIndex() {
    return log instanceof LogManagerImpl manager
        ? Math.min(committedIndex(), manager.diskId().getIndex())
        : 0;
  }

  /** The last entry that is on the disk, in the log or in a snapshot. */
  public long writtenIndex() {
    return log instanceof LogManagerImpl manager
        ? Math.max(manager.diskId().getIndex(), manager.lastSnapshotId().getIndex())
        : lastIndex();
  }

  /**
   * The approximate size of the entries that must still be written to the log or applied. Excludes
   * entries that are only on disk, after a restart or an eviction. Never blocks.
   */
  public long pendingBytes() {
    return log instanceof LogManagerImpl manager ? manager.memoryBytes() : 0;
  }

  /** Whether the pending entries take half of {@code bytesMax}, or half of the log's queue. */
  public boolean isFilling(long bytesMax) {
    return pendingBytes() > bytesMax / 2
        || (log instanceof LogManagerImpl manager
            && manager.disruptor().getRingBuffer().remainingCapacity()
                < manager.disruptor().getBufferSize() / 2);
  }

  public boolean hasLogFailed() {
    return log instanceof LogManagerImpl manager && manager.hasError();
  }

  /**
   * The view of the log that the cluster ID check needs.
   *
   * @param term the node's term
   * @param base the entry that represents the cluster's initial state
   */
  public ClusterIdGuard.Log bootstrapLog(LongSupplier term, long base) {
    return new ClusterIdGuard.Log() {
      @Override
      public long lastIndex() {
        return log.getLastLogIndex();
      }

      @Override
      public long base() {
        return base;
      }

      @Override
      public long termOf(long index) {
        return log.getTerm(index);
      }

      @Override
      public long currentTerm() {
        return term.getAsLong();
      }
    };
  }
}
