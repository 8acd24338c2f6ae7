package io.replistore.raft.internal.data.apply;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.LogStep;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.data.snapshot.SnapshotReads;
import io.replistore.raft.internal.data.snapshot.SnapshotTransfers;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.node.JRaftPort;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.Iterator;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.StateMachineAdapter;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LeaderChangeContext;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed Raft entries to the store's state machine. Everything runs on the member's
 * single apply thread, except that another thread computes the checksums of snapshot files.
 *
 * <p>The state machine keeps its data on disk together with the applied index, which jraft is
 * unaware of. {@code NodeProgress#skipApplied} makes jraft resume there if the log allows it;
 * otherwise jraft replays all entries after the last snapshot. So entries that were already applied
 * are skipped here, and a snapshot that is older than the data is not loaded, provided that their
 * terms fit the data.
 */
public final class RaftStateMachine extends StateMachineAdapter {
  /** A batch, which is one storage commit, takes no more entries after this many commands. */
  private static final int BATCH_COMMANDS_MAX = 1_024;

  /** A batch that has reached this many bytes of entries is committed. */
  private static final long BATCH_BYTES_MAX = 8L << 20;

  /** The error types that jraft reports, without details, when a disk fails. */
  private static final Set<ErrorType> DISK_ERRORS =
      Set.of(ErrorType.ERROR_TYPE_LOG, ErrorType.ERROR_TYPE_META, ErrorType.ERROR_TYPE_SNAPSHOT);

  private final StateMachine machine;
  private final LeaderTracker leadership;
  private final AwaitedWrites forwarded;
  private final Executor completer;
  private final SnapshotReads reads;
  private final SnapshotTransfers snapshots;
  private final Listener listener;
  private final TimingListener timings;

  // The current batch; apply thread only.
  private final List<LogEntry> entries = new ArrayList<>();
  private final List<Awaited> awaited = new ArrayList<>();
  private final List<AwaitedForward> awaitedForwards = new ArrayList<>();
  private long batchEntries;
  private long batchBytes;
  private int taken;

  /** Whether a batch failed partway, so that nothing more may be applied; apply thread only. */
  private boolean isBroken;

  /**
   * An entry of the current batch that this member proposed.
   *
   * @param from the position of its first command in the batch
   * @param to the end position, exclusive
   */
  private record Awaited(RaftPort.EntryListener proposer, int from, int to) {}

  /** A command at {@code position} of the current batch that this member forwarded. */
  private record AwaitedForward(AwaitedWrites.Waiter waiter, int position) {}

  /** Called on the apply thread. */
  public interface Listener {
    /** This member cannot continue. */
    void onFailure(StoreException cause);

    /** A committed entry joins the next batch. */
    default void onTaken(long index, long term) {}

    /** Called before a batch has any effect. */
    default void beforeApply() {}

    /**
     * Called after each batch. Must not block.
     *
     * @param skipped how many more entries had been applied before
     * @param bytes the size of both together
     */
    default void onApplied(long entries, long skipped, long bytes) {}

    /** The snapshot that ends at {@code index} is about to replace the data. */
    default void beforeSnapshotLoad(long index) {}
  }

  /** {@code completer} completes the futures of proposals. */
  public RaftStateMachine(
      StateMachine machine,
      LeaderTracker leadership,
      AwaitedWrites forwarded,
      Executor completer,
      SnapshotReads reads,
      SnapshotCounts snapshotCounts,
      TimingListener timings,
      Listener listener) {
    this.machine = machine;
    this.leadership = leadership;
    this.forwarded = forwarded;
    this.completer = completer;
    this.reads = reads;
    this.snapshots =
        new SnapshotTransfers(
            machine, reads, snapshotCounts, this::fail, listener::beforeSnapshotLoad);
    this.timings = timings;
    this.listener = listener;
  }

  @Override
  public void onApply(Iterator iterator) {
    if (isBroken) {
      iterator.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "cannot apply"));
      return;
    }
    try {
      while (iterator.hasNext()) {
        take(iterator);
        if (isFull()) {
          applyBatch();
          iterator.commit();
        }
        iterator.next();
      }
      applyBatch();
    } catch (RuntimeException | Error e) {
      // This member applies neither this batch nor any later entry. The other members continue. Set
      // the flag first, because the following steps may run out of memory.
      isBroken = true;
      fail("cannot apply Raft log entries", e);
      iterator.setErrorAndRollback(
          Math.max(1, taken), new Status(RaftError.ESTATEMACHINE, "cannot apply"));
      clearBatch();
    }
  }

  /** Skipped entries count too; otherwise no progress would be reported while skipping. */
  private boolean isFull() {
    return Math.max(taken, entries.size()) >= BATCH_COMMANDS_MAX || batchBytes >= BATCH_BYTES_MAX;
  }

  private void take(Iterator iterator) {
    taken++;
    batchBytes += iterator.getData().remaining();
    RaftPort.@Nullable EntryListener proposer = null;
    if (iterator.done() instanceof JRaftPort.ProposalClosure closure) {
      if (!closure.isFor(iterator.getData())) {
        // Never acknowledge a write that is in no log.
        throw new IllegalStateException("the Raft node lost a proposal before this entry");
      }
      proposer = closure.listener();
      timings.onLogStep(LogStep.COMMIT, closure.ageNanos());
    }
    new AppliedEntry(machine.appliedIndex(), machine.appliedTerm())
        .requireSameLog("the committed log", iterator.getIndex(), iterator.getTerm());
    if (iterator.getIndex() <= machine.appliedIndex()) {
      if (proposer != null) {
        proposer.onUnknown("the entry was already applied");
      }
      return;
    }
    byte[] bytes = bytesOf(iterator.getData());
    int from = entries.size();
    CommandCodec.Entry entry = CommandCodec.decodeEntry(bytes);
    for (CommandCodec.Proposed proposed : entry.commands()) {
      AwaitedWrites.Waiter waiter = proposer == null ? forwarded.find(proposed.requestId()) : null;
      if (waiter != null) {
        awaitedForwards.add(new AwaitedForward(waiter, entries.size()));
      }
      entries.add(
          new LogEntry(
              iterator.getIndex(),
              iterator.getTerm(),
              proposed.command(),
              proposed.requestId(),
              proposer != null || waiter != null,
              entry.timeNanos(),
              waiter == null ? null : waiter.leader()));
    }
    if (proposer != null) {
      awaited.add(new Awaited(proposer, from, entries.size()));
    }
    batchEntries++;
    listener.onTaken(iterator.getIndex(), iterator.getTerm());
  }

  private static byte[] bytesOf(ByteBuffer data) {
    if (data.hasArray() && data.arrayOffset() == 0 && data.remaining() == data.array().length) {
      return data.array();
    }
    byte[] bytes = new byte[data.remaining()];
    data.duplicate().get(bytes);
    return bytes;
  }

  private void applyBatch() {
    if (taken > 0) {
      long began = System.nanoTime();
      listener.beforeApply();
      List<Outcome> outcomes = entries.isEmpty() ? List.of() : machine.apply(List.copyOf(entries));
      timings.onLogStep(LogStep.APPLY, System.nanoTime() - began);
      listener.onApplied(batchEntries, taken - batchEntries, batchBytes);
      respond(List.copyOf(awaited), outcomes);
      for (AwaitedForward one : awaitedForwards) {
        ListenerCall.run(
            "a write listener", () -> one.waiter.onApplied(outcomes.get(one.position)));
      }
    }
    clearBatch();
  }

  private void clearBatch() {
    entries.clear();
    awaited.clear();
    awaitedForwards.clear();
    batchEntries = 0;
    batchBytes = 0;
    taken = 0;
  }

  /** Notifies each proposer separately, so that one failure does not affect the others. */
  private void respond(List<Awaited> responded, List<Outcome> outcomes) {
    for (Awaited one : responded) {
      List<Outcome> own = outcomes.subList(one.from, one.to);
      if (!one.proposer.onAppliedInline(own)) {
        Tasks.executeOrRun(completer, () -> one.proposer.onApplied(own));
      }
    }
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    snapshots.save(writer, done);
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    return snapshots.load(reader);
  }

  @Override
  public void onLeaderStart(long term) {
    leadership.lead(term);
  }

  @Override
  public void onLeaderStop(Status status) {
    leadership.stopLeading();
  }

  @Override
  public void onStartFollowing(LeaderChangeContext context) {
    PeerId peer = context.getLeaderId();
    MemberId leader = peer == null ? null : PeerIds.memberAt(peer);
    leadership.follow(leader, context.getTerm());
  }

  @Override
  public void onStopFollowing(LeaderChangeContext context) {
    leadership.follow(null, context.getTerm());
  }

  @Override
  public void onError(RaftException e) {
    // jraft reports an aborted snapshot as a state machine error. Real errors of that type were
    // already reported when they occurred.
    boolean isOfTheEnd = e.getType() == ErrorType.ERROR_TYPE_STATE_MACHINE && reads.isClosed();
    if (!isOfTheEnd) {
      stop(ofNode(e));
    }
  }

  /** jraft describes the failure in its status, and sometimes adds a cause. */
  private static StoreException ofNode(RaftException e) {
    String reported = Objects.requireNonNullElse(e.getStatus().getErrorMsg(), e.getType().name());
    String what = "the Raft node has stopped: " + reported;
    StoreException failure = StoreException.unexpected(what, e.getCause());
    return DISK_ERRORS.contains(e.getType()) && failure instanceof InternalErrorException
        ? new StorageException(what, e.getCause())
        : failure;
  }

  private static StoreException asStoreException(String what, @Nullable Throwable cause) {
    if (cause instanceof CorruptionException
        || cause instanceof StorageException
        || cause instanceof UnsupportedFormatException) {
      return (StoreException) cause;
    }
    // An undecodable entry is a bug too: the entry has passed its checksum, so all members have the
    // same bytes.
    return cause instanceof StoreException
        ? new InternalErrorException(what, cause)
        : StoreException.unexpected(what, cause);
  }

  private void fail(String what, @Nullable Throwable cause) {
    stop(asStoreException(what, cause));
  }

  private void stop(StoreException cause) {
    leadership.stopLeading();
    listener.onFailure(cause);
  }
}
