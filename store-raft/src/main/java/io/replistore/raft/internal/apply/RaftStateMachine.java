package io.replistore.raft.internal.apply;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.LogStep;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.apply.LogEntry;
import io.replistore.core.apply.StateMachine;
import io.replistore.core.command.Outcome;
import io.replistore.core.threads.Tasks;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.RaftPort;
import io.replistore.raft.internal.jraft.JRaftPort;
import io.replistore.raft.internal.jraft.PeerIds;
import io.replistore.raft.internal.wire.CommandCodec;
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
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the entries that Raft has committed to the state machine of the store. Everything runs on
 * the single apply thread of the member, except that another thread computes the checksums of
 * snapshot files.
 *
 * <p>The state machine keeps its data on disk, together with the index of the last applied entry.
 * The Raft implementation does not know this. {@code NodeParts#skipApplied} tells it where to go
 * on, if the log allows that; otherwise it repeats all entries after the last snapshot. So entries
 * that were already applied are skipped here, and a snapshot that is older than the data is not
 * loaded.
 */
public final class RaftStateMachine extends StateMachineAdapter {
  /** Commands after which a batch, which is one commit of the storage, takes no more entries. */
  private static final int BATCH_COMMANDS_MAX = 1_024;

  /** A batch that has reached this many bytes of entries is committed. */
  private static final long BATCH_BYTES_MAX = 8L << 20;

  /** What the Raft implementation reports when a disk fails, of which it tells nothing more. */
  private static final Set<ErrorType> DISK_ERRORS =
      Set.of(ErrorType.ERROR_TYPE_LOG, ErrorType.ERROR_TYPE_META, ErrorType.ERROR_TYPE_SNAPSHOT);

  private final StateMachine machine;
  private final LeaderTracker leadership;
  private final Executors executors;
  private final SnapshotTransfers snapshots;
  private final Consumer<StoreException> onFailure;
  private volatile AppliedListener whenApplied = (entries, passedOver, bytes) -> {};
  private volatile TimingListener timings = new TimingListener() {};

  // The present batch; apply thread only.
  private final List<LogEntry> entries = new ArrayList<>();
  private final List<Awaited> awaited = new ArrayList<>();
  private long batchEntries;
  private long batchBytes;
  private int taken;

  /**
   * Whether a batch was applied by half at most, so that nothing may follow it; apply thread only.
   */
  private boolean isBroken;

  /**
   * An entry of the present batch that was proposed here.
   *
   * @param from where its commands begin in the batch
   * @param to where they end, exclusively
   */
  private record Awaited(RaftPort.EntryListener proposer, int from, int to) {}

  /**
   * The threads to use.
   *
   * @param completer completes the futures of proposals
   * @param snapshots reads snapshot files
   */
  public record Executors(Executor completer, SnapshotReads snapshots) {}

  /**
   * Makes it.
   *
   * @param snapshotCounts counts snapshots
   * @param onFailure is called on the apply thread with a failure after which this member cannot
   *     continue
   */
  public RaftStateMachine(
      StateMachine machine,
      LeaderTracker leadership,
      Executors executors,
      SnapshotCounts snapshotCounts,
      Consumer<StoreException> onFailure) {
    this.machine = machine;
    this.leadership = leadership;
    this.executors = executors;
    this.snapshots =
        new SnapshotTransfers(machine, executors.snapshots(), snapshotCounts, this::fail);
    this.onFailure = onFailure;
  }

  /** Is called on the apply thread after entries were applied. */
  @FunctionalInterface
  public interface AppliedListener {
    /**
     * Must be quick and must not block.
     *
     * @param entries how many entries were applied
     * @param passedOver how many entries were skipped, because they had been applied before
     * @param bytes the size of both together
     */
    void onApplied(long entries, long passedOver, long bytes);
  }

  /** Sets the listener that is called after each batch. Must be called before the node starts. */
  public void whenApplied(AppliedListener listener) {
    whenApplied = listener;
  }

  /** Sets who is told how long things take. Must be called before the node starts. */
  public void tellTimes(TimingListener listener) {
    timings = listener;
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
      // This member applies neither this batch nor any later entry. The other members continue.
      // Noted first: there may be no memory for the rest.
      isBroken = true;
      fail("entries of the log cannot be applied", e);
      iterator.setErrorAndRollback(
          Math.max(1, taken), new Status(RaftError.ESTATEMACHINE, "cannot apply"));
      clearBatch();
    }
  }

  /** Entries that are passed over count as well, or nobody would hear how far that has come. */
  private boolean isFull() {
    return Math.max(taken, entries.size()) >= BATCH_COMMANDS_MAX || batchBytes >= BATCH_BYTES_MAX;
  }

  private void take(Iterator iterator) {
    taken++;
    batchBytes += iterator.getData().remaining();
    RaftPort.@Nullable EntryListener proposer = null;
    if (iterator.done() instanceof JRaftPort.ProposalClosure closure) {
      if (!closure.isFor(iterator.getData())) {
        // Nobody may hear that a change was made which is in no log.
        throw new IllegalStateException("the Raft node has lost a proposal before this entry");
      }
      proposer = closure.listener();
      timings.onLogStep(LogStep.COMMIT, closure.ageNanos());
    }
    if (iterator.getIndex() <= machine.appliedIndex()) {
      if (proposer != null) {
        proposer.onUnknown("the entry was applied before");
      }
      return;
    }
    byte[] bytes = bytesOf(iterator.getData());
    int from = entries.size();
    for (CommandCodec.Proposed proposed : CommandCodec.decodeEntry(bytes)) {
      entries.add(
          new LogEntry(
              iterator.getIndex(),
              iterator.getTerm(),
              proposed.command(),
              proposed.origin(),
              proposer != null));
    }
    if (proposer != null) {
      awaited.add(new Awaited(proposer, from, entries.size()));
    }
    batchEntries++;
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
      List<Outcome> outcomes = entries.isEmpty() ? List.of() : machine.apply(List.copyOf(entries));
      timings.onLogStep(LogStep.APPLY, System.nanoTime() - began);
      whenApplied.onApplied(batchEntries, taken - batchEntries, batchBytes);
      answer(List.copyOf(awaited), outcomes);
    }
    clearBatch();
  }

  private void clearBatch() {
    entries.clear();
    awaited.clear();
    batchEntries = 0;
    batchBytes = 0;
    taken = 0;
  }

  /** Each by itself, so that one that fails does not keep the others from being told. */
  private void answer(List<Awaited> answered, List<Outcome> outcomes) {
    for (Awaited one : answered) {
      List<Outcome> own = outcomes.subList(one.from, one.to);
      if (!one.proposer.onAppliedAtOnce(own)) {
        Tasks.executeOrRun(executors.completer(), () -> one.proposer.onApplied(own));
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
    // To the Raft implementation, a snapshot that was given up is an error of the state machine.
    // All real ones of that kind were reported when they happened.
    boolean isOfTheEnd =
        e.getType() == ErrorType.ERROR_TYPE_STATE_MACHINE && executors.snapshots().isClosed();
    if (!isOfTheEnd) {
      stop(ofNode(e));
    }
  }

  /** The Raft implementation says in its status what has failed, and has a cause at times. */
  private static StoreException ofNode(RaftException e) {
    String said = Objects.requireNonNullElse(e.getStatus().getErrorMsg(), e.getType().name());
    String what = "the Raft node has stopped: " + said;
    StoreException failure = StoreException.unexpected(what, e.getCause());
    return DISK_ERRORS.contains(e.getType()) && failure instanceof CorruptionException
        ? new StorageException(what, e.getCause())
        : failure;
  }

  private static StoreException asStoreException(String what, @Nullable Throwable cause) {
    if (cause instanceof CorruptionException
        || cause instanceof StorageException
        || cause instanceof UnsupportedFormatException) {
      return (StoreException) cause;
    }
    if (cause instanceof IOException) {
      return new StorageException(what, cause);
    }
    return cause instanceof StoreException
        ? new CorruptionException(what, cause)
        : StoreException.unexpected(what, cause);
  }

  private void fail(String what, @Nullable Throwable cause) {
    stop(asStoreException(what, cause));
  }

  private void stop(StoreException cause) {
    leadership.stopLeading();
    onFailure.accept(cause);
  }
}
