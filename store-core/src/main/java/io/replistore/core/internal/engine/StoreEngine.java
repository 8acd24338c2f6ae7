package io.replistore.core.internal.engine;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.WriteCondition;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.threads.CloseOnce;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.engine.backup.BackupCreator;
import io.replistore.core.internal.engine.backup.BackupJobs;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.OverdueTouches;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.request.RequestProposer;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.RootRecipeStore;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.frontend.TxnBuilder;
import io.replistore.core.internal.frontend.scope.ScopedStore;
import io.replistore.core.internal.recipes.config.OpenConfigViews;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.ClusterVersion;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Implements the public interface of the store on top of the local state, and of the parts that
 * replication provides.
 */
public final class StoreEngine implements ReplicatedStore {
  private final LocalState state;
  private final Dependencies dependencies;
  private final Duration timeout;
  private final LocalReader reader;
  private final RequestProposer requests;
  private final EngineKeyValueStore keyValues;
  private final TxnCommitter committer;
  private final EngineLeases leases;
  private final EngineWatches watches;
  private final EngineUsage usage;
  private final BackupJobs backups;
  private final Maintenance maintenance;
  private final AsyncStore async;
  private final RecipeStore recipeStore;
  private final SessionRegistry sessions;
  private final Recipes recipes;
  private final CloseOnce closing;

  /**
   * The parts that are provided from outside.
   *
   * @param proposer replicates writes
   * @param barrier makes reads linearizable
   * @param leases queries the member that tracks lease deadlines
   * @param cluster the cluster state
   * @param metrics supplies this member's metrics
   * @param callbacks runs dependent actions of the futures that the application gets, which may
   *     block
   * @param ownCallbacks runs those of the library itself; must not be the apply thread
   * @param onClose closes all these parts and the local state; called once
   * @param isWaitedFor whether the calling thread is one that {@code onClose} may wait for
   */
  public record Dependencies(
      Proposer proposer,
      ReadBarrier barrier,
      Supplier<LeaseAuthority> leases,
      ClusterState cluster,
      Supplier<Metrics> metrics,
      Executor callbacks,
      Executor ownCallbacks,
      Runnable onClose,
      BooleanSupplier isWaitedFor) {}

  /** Collects a member's metrics. */
  @FunctionalInterface
  public interface Metrics {
    /** All metrics, including those that the engine passes in {@code load}. */
    StoreMetrics with(Load load);

    default PeerTraffic peerTraffic() {
      return PeerTraffic.NONE;
    }

    /** See {@link SnapshotProgress}. */
    default long unfinishedSnapshotBytes() {
      return 0;
    }
  }

  /**
   * The current load of a member.
   *
   * @param readsForRevision the reads waiting for it to reach a revision
   * @param watchers the number of watchers
   */
  public record Load(int readsForRevision, int watchers) {}

  public StoreEngine(LocalState state, StoreSettings settings, Dependencies dependencies) {
    this.state = state;
    this.dependencies = dependencies;
    this.usage = new EngineUsage(state);
    this.timeout = settings.requestTimeout();
    this.reader = new LocalReader(state, dependencies.barrier(), dependencies.cluster(), timeout);
    this.requests =
        new RequestProposer(
            state,
            new OverdueTouches(
                state, dependencies.proposer(), dependencies.barrier(), dependencies.leases()),
            dependencies.barrier(),
            dependencies.cluster()::version,
            timeout);
    this.keyValues = new EngineKeyValueStore(reader, requests);
    this.committer = new TxnCommitter(reader, requests, timeout);
    this.leases = new EngineLeases(state, reader, requests, dependencies.leases(), timeout);
    Callbacks callbacks = Callbacks.ofApplication(dependencies.callbacks());
    Callbacks ownCallbacks = Callbacks.ofLibrary(dependencies.ownCallbacks());
    this.watches = new EngineWatches(state, keyValues, callbacks, ownCallbacks);
    BackupCreator backupCreator = new BackupCreator(state, reader, dependencies.cluster(), timeout);
    this.backups = new BackupJobs(state, backupCreator, dependencies.cluster());
    this.maintenance = new EngineMaintenance(state, reader, backupCreator, backups);
    this.async = new Async(callbacks, keyValues, committer, leases);
    RequestProposer reserved = requests.withReserve();
    RecipeStore reserve =
        newRecipeStore(
            ownCallbacks,
            new TxnCommitter(reader, reserved, timeout),
            new EngineLeases(state, reader, reserved, dependencies.leases(), timeout),
            null);
    this.recipeStore = newRecipeStore(ownCallbacks, committer, leases, reserve);
    this.sessions =
        new SessionRegistry(
            recipeStore,
            new RecipeContext(
                state.threads()::callListener,
                state.threads()::dispatch,
                new AsyncCalls(
                    callbacks,
                    callbacks::admit,
                    state.threads().dispatcher().isInline(),
                    /* isRemote= */ false,
                    state.timings()),
                state.ticker(),
                timeout,
                state.limits(),
                state.ages(),
                state.memory(),
                () -> state.serving().now().isSuspended() ? 0 : state.store().revision(),
                () -> state.serving().now().epoch(),
                state.serving()::stalledFor,
                state.alarmSources().blockedRecipes(),
                state.duties(),
                new RecipeEvents(state.timings(), state.ticker()),
                LessorRenewals.of(state, dependencies.leases())),
            settings.sessions(),
            state.host().sessionJournal());
    sessions.common(OpenConfigViews.class, state::configViews); // for the views to report to
    this.recipes = new Recipes(sessions);
    this.closing =
        new CloseOnce(
            this::end,
            () -> state.hub().isInsideListener() || dependencies.isWaitedFor().getAsBoolean());
  }

  /** See {@link SessionRegistry#revokeOrphan}. */
  public void revokeOrphanedSession(LeaseId lease, Duration safetyMargin) {
    sessions.revokeOrphan(lease, safetyMargin);
  }

  private RecipeStore newRecipeStore(
      Callbacks callbacks, TxnCommitter txns, EngineLeases grants, @Nullable RecipeStore reserve) {
    return new RootRecipeStore(
        this,
        keyValues,
        () -> new TxnBuilder(txns::commit),
        watches.own(),
        grants,
        new Async(callbacks, keyValues, txns, grants),
        reserve);
  }

  @Override
  public KeyValueStore kv() {
    return keyValues;
  }

  @Override
  public Txn txn() {
    return new TxnBuilder(committer::commit);
  }

  @Override
  public Watches watch() {
    return watches;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Cluster cluster() {
    return dependencies.cluster();
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public Coordination coordination() {
    return recipes.over(this, recipeStore);
  }

  @Override
  public AsyncStore async() {
    return async;
  }

  @Override
  public AsyncStore async(Executor executor) {
    Objects.requireNonNull(executor, "executor");
    return new Async(
        Callbacks.ofApplication(executor, dependencies.callbacks()), keyValues, committer, leases);
  }

  @Override
  public StoreStatus status() {
    state.serving().admit();
    if (closing.hasBegun()) {
      throw new StoreClosedException();
    }
    StoreMeta meta = state.store().meta();
    ClusterState cluster = dependencies.cluster();
    return new StoreStatus(
        state.self(),
        // After a failure, the cluster state may briefly still report this member as leader.
        state.serving().now().failure() == null ? cluster.role() : Role.STOPPED,
        cluster.leader(),
        cluster.term(),
        Revision.of(meta.revision()),
        meta.lastCompaction(),
        state.machine().appliedIndex(),
        meta.size().liveBytes(),
        state.limits().quotaBytes(),
        state.storageBytes(),
        state.alarms(meta),
        Optional.ofNullable(state.serving().now().reportedFailure()));
  }

  @Override
  public StoreMetrics metrics() {
    if (closing.hasBegun()) {
      throw new StoreClosedException();
    }
    return dependencies
        .metrics()
        .get()
        .with(new Load(state.gate().readsCount(), state.hub().watchersCount()));
  }

  @Override
  public Monitoring monitoring() {
    return new EngineMonitoring(state, backups, dependencies.cluster(), dependencies.metrics());
  }

  @Override
  public ReplicatedStore namespace(Bytes prefix) {
    return ScopedStore.namespace(this, recipeStore, prefix, recipes);
  }

  @Override
  public ReplicatedStore readOnly() {
    return ScopedStore.readOnly(this, recipeStore, recipes);
  }

  /** Called when a member has caught up, before its application receives this store. */
  public void onOpened() {
    sessions.onOpened(state.store().revision());
  }

  @Override
  public void close() {
    closing.run();
  }

  private void end() {
    Closer closer = new Closer(); // runs in reverse order
    closer.add(dependencies.onClose());
    closer.add(watches::close);
    closer.add(backups::close);
    // Runs before the backups, which may hang: other members wait for what these sessions hold.
    closer.add(sessions::close);
    closer.run();
  }

  private final class Async implements MemberExtensions, AsyncStore {
    private final Callbacks callbacks;
    private final RequestProposer writes;
    private final @Nullable WriteId id;
    private final TxnCommitter txns;
    private final AsyncKeyValueStore asyncKeyValues;
    private final AsyncLeases asyncLeases;

    Async(Callbacks callbacks, EngineKeyValueStore keys, TxnCommitter txns, EngineLeases grants) {
      this(callbacks, keys, txns, grants, txns.requests(), null);
    }

    /** {@code writes} is the proposer without {@code id}. */
    private Async(
        Callbacks callbacks,
        EngineKeyValueStore keys,
        TxnCommitter txns,
        EngineLeases grants,
        RequestProposer writes,
        @Nullable WriteId id) {
      this.writes = writes;
      this.id = id;
      this.txns = txns;
      this.callbacks = callbacks;
      this.asyncKeyValues = keys.async(callbacks);
      this.asyncLeases = grants.async(callbacks);
    }

    @Override
    public AsyncKeyValueStore kv() {
      return asyncKeyValues;
    }

    @Override
    public CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options) {
      return txns.commitAsync(request, options.apply(TxnOptions.DEFAULT), callbacks);
    }

    @Override
    public AsyncLeases leases() {
      return asyncLeases;
    }

    @Override
    public boolean isMember() {
      return true;
    }

    @Override
    public Optional<AsyncStore> withReserve() {
      AsyncStore reserved = through(writes.withReserve(), id);
      // The leader's heap has no reserve for an unbounded number of clients.
      return Optional.of(
          new ClientReserve(
              this, reserved, state.leaseMemory().isFull() ? asyncLeases : reserved.leases()));
    }

    @Override
    public byte[] ages(long after, int limit) {
      return state.ages().export(after, limit);
    }

    @Override
    public Usage usage(KeyRange keys, int prefixLength) {
      return usage.usage(keys, prefixLength);
    }

    @Override
    public boolean hasSlowDisk() {
      return state.alarms().contains(Alarm.SLOW_DISK);
    }

    @Override
    public long newestOlderThan(Duration age) {
      return state.ages().newestOlderThan(age);
    }

    @Override
    public Optional<AsyncStore> when(WriteCondition condition) {
      RequestProposer conditional = requests.when(condition);
      if (!dependencies.cluster().version().supports(ClusterVersion.Feature.CONDITIONAL_WRITES)) {
        return Optional.empty();
      }
      return Optional.of(through(conditional, id));
    }

    @Override
    public Optional<WriteId> writeId(UUID request) {
      long history = history();
      return history == 0
          ? Optional.empty()
          : Optional.of(new WriteId(history, state.machine().appliedIndex(), request));
    }

    @Override
    public AsyncStore once(WriteId write) {
      return through(writes, Objects.requireNonNull(write, "id"));
    }

    private long history() {
      return dependencies.cluster().history(state.members().table().clusterId());
    }

    private Async through(RequestProposer plain, @Nullable WriteId write) {
      RequestProposer proposer = write == null ? plain : plain.once(write, this::history);
      return new Async(
          callbacks,
          new EngineKeyValueStore(reader, proposer),
          new TxnCommitter(reader, proposer, timeout),
          leases.with(proposer),
          plain,
          write);
    }
  }
}
