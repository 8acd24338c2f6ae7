package io.replistore.raft.internal;

import io.replistore.api.backup.BackupTarget;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.engine.StoreEngine;
import io.replistore.core.internal.engine.WritePath;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.state.Availability;
import io.replistore.core.internal.engine.state.Host;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.recipes.session.SessionJournal;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.CommonOptions;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.RaftThreads;
import io.replistore.raft.internal.common.lifecycle.CloseDeadline;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.control.bootstrap.OwnBackups;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.control.recovery.Recovery;
import io.replistore.raft.internal.control.repair.PeerReports;
import io.replistore.raft.internal.control.repair.Repairability;
import io.replistore.raft.internal.control.repair.Supervisor;
import io.replistore.raft.internal.control.view.ClusterView;
import io.replistore.raft.internal.data.leader.LessorLifecycle;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.data.space.UsualCapacity;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.disk.DamagedDirectory;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The components that last as long as the application's handle: the local state, the engine and the
 * threads that run application code. The {@link Supervisor} replaces the disk and the {@link
 * MemberAssembly} beneath them.
 */
final class MemberStore implements Supervisor.Member, Host, AutoCloseable {
  private static final Log log = Slf4jLog.of(MemberStore.class);

  private static final String OBSOLETE =
      "this data directory is obsolete: the member now uses a newer one. Delete this one, and start it empty only if the other instance is gone";

  private final RaftStoreConfig config;
  private final StoreSettings settings;
  private final MemberEnvironment environment;
  private final LongFunction<SnapshotCounts> counts;
  private final boolean survivesDamage;
  private final Closer closer = new Closer();
  private final CloseDeadline deadline;
  private final ThreadFailures failures = ThreadFailures.current();
  private final LocalAttributes attributes = new LocalAttributes();
  private final UsualCapacity capacity = new UsualCapacity();
  private final Optional<BackupTarget> configuredTarget = OwnBackups.configured();
  private final Lifecycle lifecycle;
  private final StoreThreads threads;
  private final LessorLifecycle lessor;
  private final LocalState state;
  private final Supervisor supervisor;
  private final ClusterView cluster;
  private final StoreEngine store;
  private final Optional<RecordedSessions> sessions;

  // Replaced by the supervisor's thread.
  private volatile MemberDisk disk;
  private volatile RaftThreads raftThreads;

  /** Null only until the first one has been created. */
  private volatile @Nullable MemberAssembly assembly;

  /** Does nothing until the engine has been created. */
  private volatile Supplier<CompletableFuture<?>> compaction =
      () -> CompletableFuture.completedFuture(null);

  /** Empty until the engine has been created. */
  private volatile Supplier<List<BackupTarget>> scheduledTargets = List::of;

  /** What kept the disk or the state from opening. */
  private @Nullable CorruptionException damage;

  /**
   * Opens the member, within {@link ThreadFailures#whileOpening}. On failure, closes everything
   * that was already opened.
   *
   * @param counts creates the snapshot counter from the index of the newest snapshot
   * @param repairs whether a damaged data directory is replaced
   * @param onClose runs when the application closes the store
   */
  MemberStore(
      RaftStoreConfig config,
      MemberEnvironment environment,
      LongFunction<SnapshotCounts> counts,
      boolean repairs,
      Optional<Recovery> recovery,
      Runnable onClose) {
    this.config = config;
    this.settings = CommonOptions.of(config);
    this.environment = environment;
    this.counts = counts;
    survivesDamage = repairs || recovery.isPresent();
    lifecycle = new Lifecycle(config.self(), failures);
    deadline = new CloseDeadline(threadPrefix(), this::progress);
    try {
      disk = openDisk();
      addLimited(() -> disk.close());
      threads = new StoreThreads(threadPrefix(), 2, environment.gate()::pass);
      closer.add(() -> deadline.runInOrder(threads::close));
      sessions = RecordedSessions.of(config, disk, threads.callbacks());
      raftThreads = newRaftThreads();
      addLimited(() -> raftThreads.close());
      lessor = new LessorLifecycle(threads.ticker(), config);
      state = openState();
      closer.add(this::closeState);
      closer.add(lessor::close);
      config.tls().ifPresent(tls -> state.certificates().monitor("peer", tls::sslContext));
      config
          .tls()
          .flatMap(tls -> tls.outgoing())
          .ifPresent(tls -> state.certificates().monitor("peer", tls::sslContext));
      supervisor = new Supervisor(config, repairs, recovery.isPresent(), state, lifecycle, this);
      addLimited(supervisor::close); // For a start that fails; otherwise it closes earlier.
      assembly = newAssembly();
      addLimited(() -> assembly().close());
      cluster = new ClusterView(assembly().cluster(), attributes, threads.events());
      assembly().start(damage);
      closer.add(cluster::close);
      store = newStore(onClose);
      scheduledTargets = store::backupTargets;
      addLimited(supervisor::close);
      closer.add(failures::close);
      failures.stopBy(supervisor::onError);
      supervisor.start(recovery.flatMap(forced -> forced.plan(assembly().survivor())));
      sessions.ifPresent(recorded -> recorded.forEachInherited(store::revokeOrphanedSession));
    } catch (CorruptionException e) {
      closer.run();
      throw Repairability.withRemedy(e, config);
    } catch (RuntimeException | Error e) {
      closer.run();
      throw e;
    }
  }

  /** Adds a closing step that a hung disk can block. */
  private void addLimited(Runnable step) {
    closer.add(() -> deadline.runLimited(step));
  }

  private long progress() {
    return state.machine().appliedIndex() + disk.volume().fileBytes();
  }

  private RaftThreads newRaftThreads() {
    return new RaftThreads(threadPrefix(), threads.newTicker(), environment.gate());
  }

  private String threadPrefix() {
    return "replistore-" + config.self() + "-";
  }

  /** A member whose disk cannot be opened still needs a stand-in, to query the other members. */
  private MemberDisk openDisk() {
    try {
      return environment.disks().apply(config);
    } catch (CorruptionException e) {
      DamagedDirectory directory = new DamagedDirectory(config);
      if (!survivesDamage || !directory.isOfMember()) {
        throw e;
      }
      damage = e;
      MemoryDisk standIn = new MemoryDisk(config.dataDirectory());
      directory.identify(standIn);
      return standIn;
    }
  }

  private LocalState openState() {
    try {
      return newState(disk.openState());
    } catch (CorruptionException e) {
      return newState(standIn(e));
    }
  }

  private OrderedStorage standIn(CorruptionException found) {
    if (!survivesDamage) {
      throw found;
    }
    damage = found;
    return new InMemoryStorage();
  }

  private LocalState newState(OrderedStorage storage) {
    return new LocalState(
        config.self(),
        settings.limits(),
        storage,
        settings.memory(),
        threads.ticker(),
        threads.ofState(),
        lessor.listener(),
        this);
  }

  private MemberAssembly newAssembly() {
    return new MemberAssembly(
        config,
        counts,
        new MemberBase(
            environment,
            disk,
            state,
            raftThreads,
            threads,
            lessor,
            attributes,
            lifecycle,
            capacity,
            () -> compaction.get(),
            () ->
                Stream.concat(configuredTarget.stream(), scheduledTargets.get().stream()).toList(),
            supervisor::onObsolete));
  }

  private StoreEngine newStore(Runnable onClose) {
    Replication replication =
        new Replication(
            proposal -> assembly().requests().propose(proposal),
            timeout -> assembly().requests().await(timeout),
            () -> assembly().requests(),
            cluster);
    WritePath writes =
        new WritePath(
            state,
            replication,
            config.autoCompaction(),
            disk.volume().heapBytes(),
            () -> assembly().isLeading(),
            config.requestTimeout());
    closer.add(writes::close);
    compaction = writes::compactIfDue;
    return new StoreEngine(
        state,
        settings,
        new StoreEngine.Dependencies(
            replication,
            writes,
            writes,
            () -> assembly().metrics(),
            threads.callbacks(),
            threads.dispatch(),
            onClose,
            () -> threads.isInside() || raftThreads.isInside() || deadline.isInside()));
  }

  /** See {@link OpeningWait}. */
  void awaitCurrent() throws InterruptedException {
    new OpeningWait(config, this, lifecycle).run();
    store.onOpened();
  }

  StoreEngine store() {
    return store;
  }

  MemberAssembly assembly() {
    return Objects.requireNonNull(assembly, "not started");
  }

  @Override
  public void admit() {
    environment.gate().pass();
  }

  @Override
  public Duration stalledFor() {
    return assembly().control().stalledFor();
  }

  @Override
  public void onFailure(LocalState failed, StoreException cause) {
    if (assembly == null) {
      lifecycle.fire(Event.FAIL, cause); // Nothing runs yet, and the start throws it.
    } else {
      supervisor.onFailure(cause);
    }
  }

  @Override
  public Availability availability() {
    return lifecycle.availability();
  }

  @Override
  public void onClosed() {
    lifecycle.fire(Event.CLOSE, new StoreClosedException());
  }

  @Override
  public void halt() {
    assembly().halt();
  }

  @Override
  public boolean isRemoved() {
    return assembly().node().isRemoved();
  }

  @Override
  public Map<Alarm, String> alarms() {
    return assembly().control().alarms();
  }

  @Override
  public OptionalLong diskFreeBytes() {
    return assembly().space().freeBytes();
  }

  @Override
  public boolean isDiskTight() {
    // A state on the heap has no room for a second copy.
    return disk.volume().heapBytes() > 0 || assembly().space().isTight();
  }

  @Override
  public Quota diskQuota() {
    return assembly().space().guard().quota();
  }

  @Override
  public String savedDuties() {
    return disk.notes().read(Note.DUTIES).orElse("");
  }

  @Override
  public void saveDuties(String text) {
    disk.notes().write(Note.DUTIES, text);
  }

  @Override
  public SessionJournal sessionJournal() {
    return sessions.isPresent() ? sessions.get() : SessionJournal.NONE;
  }

  @Override
  public DataCheck dataCheck() {
    return assembly().control().corruptionCheck();
  }

  /** Rejects new requests and fails pending ones. */
  void reject() {
    cluster.close();
    assembly().reject();
  }

  @Override
  public List<MemberId> voters() {
    Members members = assembly().members();
    Stream<MemberId> returning =
        members.table().members().stream().filter(MemberEntry::returning).map(MemberEntry::id);
    return Stream.concat(members.voters().stream(), returning).distinct().toList();
  }

  @Override
  public CompletableFuture<PeerReports> collectReports() {
    return assembly().control().collector().collectReports();
  }

  @Override
  public void restartEmpty(long clusterRevision, long clusterId) {
    stopAssembly();
    long revision = state.machine().appliedIndex() == 0 ? 0 : state.store().revision();
    restart(() -> new DamagedDirectory(config).setAside(revision, clusterRevision, clusterId));
  }

  @Override
  public void reopen(Runnable whileClosed) {
    stopAssembly();
    restart(whileClosed);
  }

  @Override
  public void requireFiles() {
    assembly().control().directory().requireFiles();
  }

  private void stopAssembly() {
    assembly().close();
    raftThreads.close();
  }

  private void restart(Runnable whileClosed) {
    state.restartOn(() -> {
      disk.close();
      whileClosed.run();
      damage = null;
      disk = openDisk();
      sessions.ifPresent(recorded -> recorded.moveTo(disk));
      return reopenState();
    });
    lifecycle.fire(Event.REOPEN);
    raftThreads = newRaftThreads();
    assembly = newAssembly();
    cluster.switchTo(assembly().cluster());
    try {
      assembly().start(damage);
    } catch (RuntimeException | Error e) {
      assembly().close();
      throw e;
    }
  }

  private OrderedStorage reopenState() {
    try {
      return disk.openState();
    } catch (CorruptionException e) {
      return standIn(e);
    }
  }

  @Override
  public void retire() {
    try {
      disk.notes().write(Note.REPLACED, OBSOLETE);
    } finally {
      assembly().node().onRemoved();
    }
  }

  @Override
  public CompletableFuture<Void> catchUp() {
    Members members = assembly().members();
    return members.table().isEmpty() || members.present().isEmpty()
        ? CompletableFuture.failedFuture(new UnavailableException("not readmitted yet"))
        : assembly().requests().await(config.requestTimeout());
  }

  private void closeState() {
    boolean isCrash = environment.gate().isEnded() || !lifecycle.isActive();
    deadline.runLimited(state.compactor()::stop);
    try {
      state.endServing(); // On this thread, which may be that of a listener.
    } finally {
      // Closing flushes the data, so the next start need not apply the end of the log again.
      deadline.runLimited(isCrash ? state::abandon : state::close);
    }
  }

  @Override
  public void close() {
    if (!raftThreads.isInside()) { // Another thread would wait for this one.
      deadline.begin();
    }
    try {
      deadline.runLimited(() -> assembly().handOver());
    } finally {
      threads.beginClosing();
      closer.run();
    }
    if (!deadline.end()) {
      log.error(
          "closing makes no progress and continues in the background; the data directory stays locked until the disk responds store={} member={} path={} limit={}",
          config.clusterName(),
          config.self(),
          config.dataDirectory(),
          CloseDeadline.LIMIT);
    }
  }
}
