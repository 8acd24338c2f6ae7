package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.api.error.CorruptionException;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.Divergence;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Stops a member whose leader contradicts what it has committed or applied. Raft rules that out
 * only while disks do not forget; voters that were rolled back to disk snapshots write a second
 * history. The checks run before jraft sees a request, so committed entries are never truncated.
 *
 * <pre>
 * the leader's log                       is detected by
 * -------------------------------------  ----------------------------------------------
 * has other terms                        the terms in its appends and snapshots
 * has other entries with the same terms  the checksums of overlapping and probed entries
 * is shorter                             a read index below the applied index
 * </pre>
 *
 * <p>Terms repeat because the voters have forgotten their elections too.
 */
public final class HistoryGuard {
  private static final String LEADERS_LOG = "the leader's log";

  private final Supplier<AppliedEntry> applied;
  private final LogManager log;
  private final LongSupplier committedIndex;
  private final LongSupplier currentTerm;
  private final Consumer<CorruptionException> stop;
  private final AtomicBoolean hasDiverged = new AtomicBoolean();
  private volatile Runnable requestReadIndex = () -> {};

  /** Calls {@code stop} once, on the thread that detects the divergence. */
  public HistoryGuard(
      Supplier<AppliedEntry> applied,
      NodeProgress progress,
      LongSupplier currentTerm,
      Consumer<CorruptionException> stop) {
    this.applied = applied;
    this.log = progress.log();
    this.committedIndex = progress::committedIndex;
    this.currentTerm = currentTerm;
    this.stop = stop;
  }

  /** Sets what to do when the leader's commit index is below this member's applied index. */
  public void whenLeaderIsBehind(Runnable readIndex) {
    requestReadIndex = readIndex;
  }

  public AppliedEntry applied() {
    return applied.get();
  }

  /**
   * Adds the checksum of the preceding entry to a probe, the empty append with which a leader finds
   * where a follower's log matches its own. Returns other requests unchanged.
   */
  public Message withChecksum(Message request) {
    if (!(request instanceof AppendEntriesRequest probe)
        || probe.getEntriesCount() > 0
        || !probe.hasData()) {
      return request;
    }
    LogEntry previous = log.getEntry(probe.getPrevLogIndex());
    if (previous == null || previous.getId().getTerm() != probe.getPrevLogTerm()) {
      return request;
    }
    return RaftExtensions.PREVIOUS_CHECKSUM.addTo(probe, checksumOf(previous));
  }

  private static long checksumOf(LogEntry entry) {
    return entry.hasChecksum() ? entry.getChecksum() : entry.checksum();
  }

  boolean admits(AppendEntriesRequest request) {
    AppliedEntry own = applied.get();
    long committed = committedIndex.getAsLong();
    return passes(() -> {
      if (own.index() > 0 && isCurrent(request.getTerm())) {
        check(request, own, committed);
      }
    });
  }

  /** Whether the node may handle {@code request}. An older snapshot alone proves nothing. */
  boolean admits(InstallSnapshotRequest request) {
    AppliedEntry own = applied.get();
    long committed = committedIndex.getAsLong();
    SnapshotMeta last = request.getMeta();
    return passes(() -> {
      if (isCurrent(request.getTerm())) {
        long index = last.getLastIncludedIndex();
        checkTerm("the leader's snapshot", index, last.getLastIncludedTerm(), own, committed);
      }
    });
  }

  /**
   * Whether a read may rely on {@code readIndex}, which covers everything that was committed before
   * it was requested.
   *
   * @param before what this member had applied by then
   */
  public boolean admitsReadIndex(long readIndex, AppliedEntry before) {
    return passes(() -> {
      if (readIndex < before.index()) {
        throw Divergence.failure(
            "the leader's commit index is " + readIndex + ", but " + before.describe());
      }
    });
  }

  /**
   * A deposed leader may lack committed entries; the node rejects it by its term. Call this after
   * reading the applied and commit indexes, so that the term is at least as new as they are.
   */
  private boolean isCurrent(long leadersTerm) {
    return leadersTerm >= currentTerm.getAsLong();
  }

  private boolean passes(Runnable check) {
    try {
      check.run();
    } catch (CorruptionException e) {
      if (hasDiverged.compareAndSet(false, true)) {
        stop.accept(e);
      }
    }
    return !hasDiverged.get();
  }

  private void check(AppendEntriesRequest request, AppliedEntry own, long committed) {
    long index = request.getPrevLogIndex();
    checkTerm(LEADERS_LOG, index, request.getPrevLogTerm(), own, committed);
    List<Long> previous = RaftExtensions.PREVIOUS_CHECKSUM.numbersIn(request);
    if (!previous.isEmpty()) {
      checkContent(index, request.getPrevLogTerm(), previous.getFirst(), own);
    }
    long last = log.getLastLogIndex();
    for (EntryMeta entry : request.getEntriesList()) {
      checkTerm(LEADERS_LOG, ++index, entry.getTerm(), own, committed);
      if (index <= last && entry.hasChecksum()) {
        checkContent(index, entry.getTerm(), entry.getChecksum(), own);
      }
    }
    if (request.getCommittedIndex() < own.index()) {
      // Normal for a delayed request and right after an election, so only a new request can decide.
      requestReadIndex.run();
    }
  }

  private void checkTerm(String source, long index, long term, AppliedEntry own, long committed) {
    own.requireSameLog(source, index, term);
    // After a crash, the log may hold replaced entries where the data has their replacements. Those
    // must be truncated, so the log counts as committed only if it has the applied entry.
    boolean isCommitted =
        index != own.index()
            && (index <= committed
                || (index < own.index() && log.getTerm(own.index()) == own.term()));
    long ownTerm = isCommitted ? log.getTerm(index) : 0;
    if (ownTerm != 0 && ownTerm != term) {
      throw Divergence.failure(
          source
              + " has term "
              + term
              + " at index "
              + index
              + ", where this member has a committed entry with term "
              + ownTerm);
    }
  }

  private void checkContent(long index, long term, long checksum, AppliedEntry own) {
    LogEntry entry = log.getEntry(index);
    if (entry != null && entry.getId().getTerm() == term && checksumOf(entry) != checksum) {
      throw Divergence.failure(
          LEADERS_LOG
              + " has a different entry at index "
              + index
              + " with the same term "
              + term
              + ", and "
              + own.describe());
    }
  }
}
