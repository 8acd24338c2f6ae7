package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.OverloadedException;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.io.jraft.read.ReadIndex;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Proposes commands and requests read indexes at a Raft node. For each failure, the port reports
 * whether the command may be in the log.
 */
public final class JRaftPort implements RaftPort {
  private final Executor completer;
  private final Executor blocking;
  private final long logBytesMax;
  private final AtomicLong proposed = new AtomicLong();
  private volatile @Nullable JRaftNode node;
  private volatile @Nullable ReadIndex reads;

  /**
   * The port has no node until {@link #connect} is called.
   *
   * @param completer calls read listeners
   * @param blocking may block on the node's lock
   * @param logBytesMax the node's limit on unapplied bytes
   */
  public JRaftPort(Executor completer, Executor blocking, long logBytesMax) {
    this.completer = completer;
    this.blocking = blocking;
    this.logBytesMax = logBytesMax;
  }

  /** Sets the node. Without a node, proposals and reads fail. */
  public void connect(@Nullable JRaftNode to) {
    node = to;
    reads = to == null ? null : new ReadIndex(to.node(), to.progress(), completer, blocking);
  }

  @Override
  public void propose(byte[] entry, long term, EntryListener listener) {
    JRaftNode target = node;
    if (target == null) {
      listener.onNotProposed(null);
      return;
    }
    proposed.incrementAndGet();
    ByteBuffer data = ByteBuffer.wrap(entry);
    target.propose(new Task(data, new ProposalClosure(data, listener), term));
  }

  @Override
  public void readIndex(ReadListener listener) {
    ReadIndex target = reads;
    if (target == null) {
      listener.onRead(false);
    } else {
      target.read(listener);
    }
  }

  @Override
  public void confirmLeader(long term, ReadListener listener) {
    ReadIndex target = reads;
    if (target == null) {
      listener.onRead(false);
    } else {
      target.confirmLeader(term, listener);
    }
  }

  @Override
  public void announceCommit(MemberId member, CommitPoint entry) {
    JRaftNode target = node;
    if (target != null) {
      target.notices().announceCommit(member, entry);
    }
  }

  /** What this member knows to be committed; null without a node. */
  public @Nullable CommitPoint commitPoint() {
    JRaftNode target = node;
    if (target == null) {
      return null;
    }
    long index = target.progress().committedIndex(); // before the term
    return new CommitPoint(index, target.node().currentTerm());
  }

  @Override
  public void commit(CommitPoint commit) {
    JRaftNode target = node;
    if (target != null) {
      target.node().received().commit(commit);
    }
  }

  @Override
  public boolean isLeading() {
    JRaftNode target = node;
    return target != null && target.isLeading();
  }

  @Override
  public long leaderReadIndex() {
    JRaftNode target = node;
    return target == null ? 0 : target.node().readIndex();
  }

  @Override
  public long appliedIndex() {
    JRaftNode target = node;
    return target == null ? 0 : target.progress().appliedIndex();
  }

  @Override
  public long proposedCount() {
    return proposed.get();
  }

  /**
   * Attached to a proposal until the entry is applied, so that the proposal's listener can be
   * called.
   */
  public final class ProposalClosure implements Closure {
    private final ByteBuffer entry;
    private final EntryListener listener;
    private final long proposedNanos = System.nanoTime();
    private final boolean wasLeading = isLeading();
    private volatile boolean isAppended;

    public ProposalClosure(ByteBuffer entry, EntryListener listener) {
      this.entry = entry;
      this.listener = listener;
    }

    /** Whether {@code committed} is what was proposed. */
    public boolean isFor(ByteBuffer committed) {
      return committed.equals(entry);
    }

    public EntryListener listener() {
      return listener;
    }

    /** How long ago the node was given the proposal. */
    public long ageNanos() {
      return System.nanoTime() - proposedNanos;
    }

    void markAppended() {
      isAppended = true;
    }

    /**
     * Only called for entries that are not applied; otherwise the state machine calls the listener.
     */
    @Override
    public void run(Status status) {
      if (isAppended) {
        listener.onUnknown("leadership was lost before the outcome was known");
      } else if (status.getRaftError() == RaftError.EBUSY && wasLeading && isLeading()) {
        // jraft also uses EBUSY during a leadership transfer, but is not leading then.
        listener.onNotProposed(
            new OverloadedException(
                "the share of memoryBytes for bytes in the log that wait to be applied",
                logBytesMax));
      } else {
        listener.onNotProposed(null);
      }
    }
  }
}
