package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.Term;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.TimingListener.LogStep;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.io.jraft.CommitMarks;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.internal.io.jraft.election.TimeoutNow;
import io.replistore.raft.internal.io.jraft.fitness.DiskCalls;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A member's Raft node for other components: absent until the node has started. */
public final class MemberNode implements Supplier<@Nullable JRaftNode>, Prober.Self {
  private static final Log log = Slf4jLog.of(MemberNode.class);
  private static final long SYNC_POLL_NANOS = 100_000_000;

  private final MemberContext context;
  private final LocalState state;
  private final CommitMarks marks;
  private final Predicate<MemberRemovedException> onObsolete;
  private final AtomicBoolean isRemoved = new AtomicBoolean();
  private final CompletableFuture<JRaftNode> whenStarted = new CompletableFuture<>();
  private final DiskCalls reads = new DiskCalls();
  private final DiskCalls votes = new DiskCalls();
  private final LeaderFitness fitness;
  private volatile @Nullable JRaftNode started;
  private volatile SyncTimes syncTimes = SyncTimes.FAST;
  private volatile OptionalLong syncBeganNanos = OptionalLong.empty();

  /** {@code onObsolete} returns whether the member will repair itself. */
  public MemberNode(
      MemberContext context,
      LocalState state,
      CommitMarks marks,
      Predicate<MemberRemovedException> onObsolete) {
    this.onObsolete = onObsolete;
    this.context = context;
    this.state = state;
    this.marks = marks;
    fitness = new LeaderFitness(context.ticker(), this::progress, reads, votes);
  }

  public void onStarted(JRaftNode node) {
    started = node;
    node.onTable(context.config()); // The node may have applied entries during its start.
    whenStarted.complete(node);
  }

  /** The node has stopped without a log entry, and another may follow. */
  public void onWithdrawn() {
    started = null;
  }

  /** Completes when the node has started, which requires the bootstrap decision. */
  public CompletableFuture<JRaftNode> whenStarted() {
    return whenStarted;
  }

  @Override
  public @Nullable JRaftNode get() {
    return started;
  }

  /** Throws the failure that stopped this member, if any. */
  public void checkRuns() {
    StoreException failure = context.lifecycle().availability().failure();
    if (failure != null) {
      throw failure;
    }
  }

  /** This member's current role. */
  public Role role() {
    if (context.leadership().view().isLeading()) {
      return Role.LEADER;
    }
    JRaftNode running = started;
    if (!context.lifecycle().isActive()) {
      return Role.STOPPED;
    }
    return running == null ? Role.LEARNER : running.idleRole();
  }

  @Override
  public MemberReport report() {
    return state.report(
        role(), new Term(context.leadership().view().term()), committedIndex(), stateIndex());
  }

  /** Like {@link #appliedIndex}, but also before the node has caught up with the stored state. */
  public long stateIndex() {
    return Math.max(state.machine().appliedIndex(), appliedIndex());
  }

  @Override
  public long committedIndex() {
    JRaftNode running = started;
    return running == null ? 0 : running.progress().committedIndex();
  }

  /** The newest entry that was applied, even if the entry changed no data. */
  public long appliedIndex() {
    JRaftNode running = started;
    return running == null ? 0 : running.progress().appliedIndex();
  }

  public CommitMarks marks() {
    return marks;
  }

  /**
   * Whether the node is still applying entries that this member had applied before a crash. The
   * state's own index would not do, because that index advances before a batch is readable.
   */
  public boolean isReplaying() {
    return appliedIndex() < marks.replayIndex();
  }

  /** Increases while an entry is being applied, which can change any number of keys. */
  public long applySteps() {
    return state.store().counts().steps();
  }

  /** Starts an election immediately instead of waiting for the election timeout. */
  public void campaign() {
    JRaftNode running = started;
    if (running != null) {
      TimeoutNow.send(running.node(), context.members());
    }
  }

  /** Called when the member table has changed. */
  public void onTable() {
    JRaftNode running = started;
    if (context.members().isRemoved()) {
      onRemoved();
    } else if (running != null) {
      running.onTable(context.config());
    }
  }

  /** Stops this member after its removal from the cluster. Any thread; idempotent. */
  @Override
  public void onRemoved() {
    if (isRemoved.compareAndSet(false, true)) {
      Members members = context.members();
      members.onRemoved();
      log.warn("member was removed store={} member={}", members.cluster(), members.self());
      state.fail(removal());
    }
  }

  /** Suspends this member for a repair, or else stops the member. Any thread; idempotent. */
  @Override
  public void onReplaced() {
    if (!onObsolete.test(removal())) {
      onRemoved();
    }
  }

  private MemberRemovedException removal() {
    return new MemberRemovedException(
        context.members().self(),
        "this data directory is obsolete: the member now uses a newer one, or it was removed from the cluster and must rejoin under a new name");
  }

  public boolean isRemoved() {
    return isRemoved.get();
  }

  /** When the log began the write that is in progress, if any. */
  public OptionalLong syncBeganNanos() {
    return syncBeganNanos;
  }

  public SyncTimes syncTimes() {
    return syncTimes;
  }

  public LeaderFitness fitness() {
    return fitness;
  }

  /** Loading the leader's snapshot takes long on any disk. */
  private LeaderFitness.Progress progress() {
    JRaftNode running = started;
    if (running == null || running.isInstallingSnapshot() || !context.lifecycle().isActive()) {
      return LeaderFitness.Progress.NONE;
    }
    NodeProgress log = running.progress();
    return new LeaderFitness.Progress(
        log.lastIndex(),
        log.writtenIndex(),
        log.committedIndex(),
        log.appliedIndex(),
        applySteps(),
        log.isFilling(running.node().getRaftOptions().getMaxLogsInMemoryBytes()));
  }

  /** A node stops waiting for its own shutdown, but a hung write still uses the directory. */
  public void awaitSync() {
    boolean interrupted = false;
    while (syncBeganNanos.isPresent()) {
      LockSupport.parkNanos(SYNC_POLL_NANOS);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Receives the events of the node's log. */
  public RaftStorage.LogListener logListener() {
    ThreadFailures failures = ThreadFailures.current();
    Thread.UncaughtExceptionHandler whenLogThreadEnds = (thread, error) -> failures.report(error);
    return new RaftStorage.LogListener() {
      @Override
      public void onFailure(StoreException cause) {
        state.fail(cause);
      }

      @Override
      public void onSyncing(boolean isSyncing) {
        syncBeganNanos =
            isSyncing ? OptionalLong.of(context.ticker().nanos()) : OptionalLong.empty();
      }

      @Override
      public void onSynced(long nanos) {
        // jraft creates the log's thread, and its error handler ends that thread if memory is out.
        Thread.currentThread().setUncaughtExceptionHandler(whenLogThreadEnds);
        state.timings().onLogStep(LogStep.SYNC, nanos);
        syncTimes = syncTimes().with(nanos, context.ticker().nanos());
      }

      @Override
      public void onReading(boolean isReading) {
        time(reads, isReading);
      }

      @Override
      public void onSavingVote(boolean isSaving) {
        time(votes, isSaving);
      }

      private void time(DiskCalls calls, boolean begins) {
        if (begins) {
          calls.onBegin(context.ticker().nanos());
        } else {
          calls.onEnd(context.ticker().nanos());
        }
      }
    };
  }

  /** Stops the node from participating in Raft because the state has failed. Blocks. */
  public void fail() {
    JRaftNode running = started;
    if (running != null) {
      running.fail();
    }
  }
}
