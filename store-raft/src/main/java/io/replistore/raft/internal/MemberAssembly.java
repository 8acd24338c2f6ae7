package io.replistore.raft.internal;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.engine.state.LocalAttributes;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.StoreThreads;
import io.replistore.core.members.Incarnation;
import io.replistore.core.threads.Tasks;
import io.replistore.core.util.Closer;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.apply.RaftStateMachine;
import io.replistore.raft.internal.bootstrap.Bootstrap;
import io.replistore.raft.internal.bootstrap.ClusterIdGuard;
import io.replistore.raft.internal.bootstrap.MissingQuorum;
import io.replistore.raft.internal.bootstrap.RestoredMembers;
import io.replistore.raft.internal.clones.CloneCheck;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.disk.SpaceReserve;
import io.replistore.raft.internal.jraft.Divergence;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.internal.leader.LeaderAges;
import io.replistore.raft.internal.leader.LeaseClockSwitch;
import io.replistore.raft.internal.lifecycle.Lifecycle;
import io.replistore.raft.internal.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.membership.ClusterParts;
import io.replistore.raft.internal.membership.health.OperatorEvents;
import io.replistore.raft.internal.peers.KnownPeers;
import io.replistore.raft.internal.peers.Prober;
import io.replistore.raft.internal.repair.PeerReportCollector;
import io.replistore.raft.internal.repair.PeerReports;
import io.replistore.raft.internal.rpc.PeerService;
import io.replistore.raft.internal.rpc.RpcCalls;
import io.replistore.raft.internal.snapshot.MemberSnapshots;
import io.replistore.raft.internal.snapshot.SnapshotCounts;
import io.replistore.raft.internal.snapshot.SnapshotReads;
import io.replistore.raft.internal.space.SpaceMonitor;
import io.replistore.raft.internal.space.SpaceReclaimer;
import io.replistore.raft.internal.space.UsualCapacity;
import io.replistore.raft.internal.transport.call.Peers;
import io.replistore.raft.internal.wire.MessageHeader;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the components of one incarnation of a member, starts them, and closes them in reverse
 * order. {@link MemberStore} owns what outlasts them. Components that need each other get method
 * references, which nothing calls before {@link #start}.
 */
final class MemberAssembly implements RaftStateMachine.Listener, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MemberAssembly.class);

  private final RaftStoreConfig config;
  private final MemberEnvironment environment;
  private final Base base;
  private final Closer closer = new Closer();
  private final Members members;
  private final MemberDisk disk;
  private final LocalState state;
  private final AdaptiveElectionTimeout electionTimeout;
  private final ClusterIdGuard clusterId;
  private final KnownPeers peers;
  private final MemberContext context;
  private final MemberNode node;
  private final Prober prober;
  private final BootstrapAssembly bootstrap;
  private final MemberSnapshots snapshots;
  private final SnapshotReads snapshotReads;
  private final DataProtection protection;
  private final RequestServices requests;
  private final MemberMetrics metrics;
  private final SpaceMonitor space;
  private final ControlPlane control;
  private final LeaderTransfers transfers;
  private final ClusterParts cluster;
  private final PeerReportCollector collector;
  private volatile @Nullable MemberConnections connections;

  /**
   * What the components are built on. The caller closes it after them.
   *
   * @param threads run this incarnation's tasks
   * @param storeThreads run application code
   * @param onObsolete returns whether the member will repair itself
   */
  record Base(
      MemberDisk disk,
      LocalState state,
      RaftThreads threads,
      StoreThreads storeThreads,
      LeaseClockSwitch leaseClock,
      LocalAttributes attributes,
      Lifecycle lifecycle,
      UsualCapacity capacity,
      Predicate<MemberRemovedException> onObsolete) {}

  /**
   * On failure, closes everything that was already opened.
   *
   * @param counts creates the snapshot counter from the index of the newest snapshot
   */
  MemberAssembly(
      RaftStoreConfig config,
      MemberEnvironment environment,
      LongFunction<SnapshotCounts> counts,
      Base base) {
    this.config = config;
    this.environment = environment;
    this.base = base;
    members = Members.of(config);
    disk = base.disk();
    state = base.state();
    RaftThreads threads = base.threads();
    electionTimeout = new AdaptiveElectionTimeout(threads.ticker(), config.electionTimeout());
    try {
      clusterId = new ClusterIdGuard(disk);
      joinTable();
      peers = new KnownPeers(members, this::header, this::tentative, threads.ticker());
      context =
          new MemberContext(
              config,
              members,
              new LeaderTracker(
                  config.self(),
                  this::reasonWithoutLeader,
                  timeout -> tentative().ifPresent(undecided -> undecided.onRequest(timeout))),
              MemberClock.of(threads.ticker(), threads.calls()),
              new RpcCalls(members, peers, this::transport, threads.calls(), threads.urgent()));
      node = new MemberNode(context, state, base.onObsolete());
      prober = new Prober(context, peers, node);
      bootstrap =
          new BootstrapAssembly(
              context, disk, clusterId, base.lifecycle(), prober, base.storeThreads());
      closer.add(bootstrap::close);
      snapshots =
          new MemberSnapshots(
              config,
              disk,
              counts.apply(disk.newestSnapshotIndex()),
              node,
              () -> state.store().flush(),
              threads.snapshots());
      snapshotReads = new SnapshotReads(threads.snapshots());
      protection = new DataProtection(config, base);
      closer.add(protection::close);
      requests =
          new RequestServices(
              context, state, base.leaseClock(), threads.completer(), threads.raft());
      closer.add(base.leaseClock().follow(state, context.leadership(), requests.proposer()));
      metrics = new MemberMetrics(context, state, requests, snapshots, node, environment.network());
      space =
          new SpaceMonitor(
              disk,
              state,
              snapshots,
              new SpaceReclaimer(config, state, requests, requests, snapshots),
              new SpaceReserve(config.dataDirectory()),
              base.capacity(),
              threads.space());
      control =
          new ControlPlane(
              context, base, requests, node, prober, clusterId, protection.standing(), space);
      transfers = new LeaderTransfers(context, state, requests, node);
      cluster = control.parts(requests, transfers);
      collector = new PeerReportCollector(context, prober);
    } catch (RuntimeException | Error e) {
      closer.run();
      throw e;
    }
  }

  private MessageHeader header() {
    MessageHeader own = clusterId.header(members);
    return tentative().map(undecided -> undecided.complete(own)).orElse(own);
  }

  private Optional<Bootstrap> tentative() {
    return bootstrap.tentative();
  }

  private @Nullable Peers transport() {
    MemberConnections opened = connections;
    return opened == null ? null : opened.peers();
  }

  /**
   * Opens the port and starts the member. The caller closes it on failure.
   *
   * @param damage what kept the disk or the state from opening; the Raft node then does not start
   */
  void start(@Nullable CorruptionException damage) {
    if (damage == null) {
      protection.onOpened();
    }
    CloneCheck clones = new CloneCheck(context, prober, disk::recordClone, this::onClone);
    PeerRoutes routes =
        new PeerRoutes(context, state, requests, control, transfers, base.attributes());
    MemberConnections opened =
        new MemberConnections(
            context,
            peers,
            clusterId,
            new PeerService(members, routes.all()),
            base.threads(),
            environment.network());
    closer.add(opened::close);
    connections = opened;
    if (damage != null) {
      state.fail(damage);
    }
    closer.add(clones::close);
    clones.start(() -> startConnected(opened));
    closer.add(LeaderAges.start(context, state.ages())::close);
  }

  private void onClone(StoreException failure) {
    state.fail(failure);
    Optional.ofNullable(connections).ifPresent(MemberConnections::onClone);
  }

  /** Follows the replicated member table; throws if this member was removed from it. */
  private void joinTable() {
    closer.add(members.follow(state.members()));
    Runnable record =
        () -> {
          clusterId.onCommitted(members.table().clusterId());
          disk.recordVersion(members.table().version());
        };
    record.run();
    members.addListener(record);
    if (members.isRemoved()) {
      throw new MemberRemovedException(config.self());
    }
    members.otherAddress().ifPresent(known -> OperatorEvents.logMove(log, config, known));
  }

  /** Stops this member. A divergence is recorded first, so that a restart cannot forget it. */
  @Override
  public void onFailure(StoreException cause) {
    try {
      if (cause instanceof CorruptionException damage && Divergence.isCauseOf(damage)) {
        disk.recordDivergence(damage.finding());
      }
    } catch (StoreException e) {
      cause.addSuppressed(e);
    }
    // Halting the node makes it report an error too, which is no damage.
    if (state.serving().failure() == null) {
      state.fail(cause);
    }
  }

  @Override
  public void onApplied(long entries, long skipped, long bytes) {
    metrics.onApplied(entries);
    snapshots.count(entries + skipped, bytes);
    space.onApplied(bytes);
    requests.onApplied();
  }

  @Override
  public void beforeSnapshotLoad(long index) {
    protection.beforeSnapshotLoad(index);
  }

  private void startConnected(MemberConnections connections) {
    // Nothing that can fail may come between starting the node and registering its shutdown.
    NodeStart nodeStart =
        new NodeStart(
            new NodeWiring(
                context,
                base,
                environment.gate(),
                node,
                requests,
                snapshots,
                snapshotReads,
                electionTimeout,
                clusterId,
                control,
                connections,
                this));
    closer.add(control.directory()::close);
    closer.add(nodeStart::close);
    closer.add(this::leave);
    closer.add(this::reject);
    control.health().addListener(snapshots::check);
    control.health().addListener(this::checkSuperseded);
    int incarnation = incarnationOnDisk();
    if (state.serving().failure() != null) {
      standBy(incarnation);
    } else {
      startOrDecide(incarnation, nodeStart);
    }
    closer.add(
        new MemberObserver(context, state, control.health(), snapshots.counts())
            .begin(base.threads().calls(), environment.gate()::isEnded));
    control.start();
    StoreException failure = state.serving().reportedFailure();
    if (failure != null) {
      throw failure;
    }
  }

  /** Exchanges reports without a Raft node. The member table may be among the damaged data. */
  private void standBy(int incarnation) {
    members.begin(Math.max(incarnation, Incarnation.FIRST));
    members.join();
  }

  private void checkSuperseded() {
    if (!members.isVoter()
        && state.serving().failure() == null
        && !control.health().readiness().state().isReady()) {
      collector.checkSuperseded(
          removal -> {
            if (!base.onObsolete().test(removal)) {
              state.fail(removal);
            }
          });
    }
  }

  private void startOrDecide(int onDisk, NodeStart nodeStart) {
    if (onDisk == 0 && disk.base() != 0 && !members.table().isEmpty()) {
      RestoredMembers.check(members.table(), config.peers().keySet());
    }
    if (hasData() || (onDisk == 0 && bootstrap.beginsAtOnce())) {
      base.lifecycle().fire(Event.FIND_DATA);
      startAs(Math.max(onDisk, Incarnation.FIRST), nodeStart);
      return;
    }
    Bootstrap decision =
        bootstrap.prepare(environment.listens(), nodeStart, base.threads().calls(), state::fail);
    if (onDisk == 0) {
      decision.start();
    } else if (startAs(onDisk, nodeStart)) {
      // Only the node can find out whether the log is empty.
      decision.resume(onDisk);
    }
  }

  /** Returns whether the node has started. */
  private boolean startAs(int incarnation, NodeStart nodeStart) {
    members.begin(incarnation);
    try {
      nodeStart.run();
      return true;
    } catch (CorruptionException e) {
      state.fail(e);
      standBy(incarnation);
      return false;
    }
  }

  private Optional<String> reasonWithoutLeader() {
    return peers
        .foreignPeers()
        .map(this::withOwnData)
        .or(context::handshakeFailure)
        .or(() -> tentative().flatMap(Bootstrap::reason))
        .or(() -> MissingQuorum.explain(members, peers, clusterId.lastIndex(), isDamaged()))
        .or(electionTimeout::slowness);
  }

  /** A person who chooses between two clusters needs to know what this member holds. */
  private String withOwnData(String conflict) {
    return isDamaged()
        ? conflict
        : conflict
            + ". This member has revision "
            + state.store().revision()
            + " in "
            + config.dataDirectory();
  }

  private boolean isDamaged() {
    StoreException failure = state.serving().failure();
    return failure instanceof CorruptionException
        || (failure != null && state.serving().isRepairing());
  }

  /** Whether the state or a snapshot has more than the cluster's initial state. */
  private boolean hasData() {
    long base = disk.baseIndex();
    return state.machine().appliedIndex() > base || disk.newestSnapshotIndex() > base;
  }

  private int incarnationOnDisk() {
    return hasData() ? Math.max(disk.incarnation(), Incarnation.FIRST) : disk.incarnation();
  }

  /** See {@link LeaderTracker#needLeaderWithin}. */
  void needLeaderWithin(Duration timeout) {
    context.leadership().needLeaderWithin(timeout);
  }

  /** Starts the node without querying peers, if it is still waiting for them. */
  void beginAlone() {
    tentative().ifPresent(Bootstrap::beginAlone);
  }

  RequestServices requests() {
    return requests;
  }

  SpaceMonitor space() {
    return space;
  }

  Members members() {
    return members;
  }

  ControlPlane control() {
    return control;
  }

  Recovery.Survivor survivor() {
    return new Recovery.Survivor(context, prober, clusterId::lastIndex, isDamaged());
  }

  Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = control.alarms();
    protection.keptDataAlarm().ifPresent(text -> alarms.put(Alarm.DATA_SET_ASIDE, text));
    return alarms;
  }

  ClusterParts cluster() {
    return cluster;
  }

  MemberMetrics metrics() {
    return metrics;
  }

  boolean isLeading() {
    return context.leadership().view().isLeading();
  }

  CompletableFuture<PeerReports> collectReports() {
    return collector.collectReports();
  }

  /** This member's cluster ID; 0 if there is none. */
  long clusterId() {
    return clusterId.own().id();
  }

  MemberNode node() {
    return node;
  }

  @Override
  public void close() {
    closer.run();
  }

  /** Prepares a graceful shutdown, while this member still takes part in the cluster. */
  void transferVote() {
    if (!environment.gate().isEnded() && state.serving().failure() == null) {
      cluster.autopilot().transferVote();
    }
  }

  /** Rejects new requests and fails pending ones. */
  void reject() {
    control.close();
    space.close();
    requests.close(state.serving().isSuspended() ? rejection() : new StoreClosedException());
  }

  /**
   * Prepares a leader's shutdown. Its Raft node will ask another member to start an election, which
   * that member can only win once the leader lease promises have been released.
   */
  private void leave() {
    if (!environment.gate().isEnded()) {
      requests.transfer().prepareAndWait();
    }
  }

  private StoreException rejection() {
    return Objects.requireNonNullElseGet(state.serving().reason(), StoreClosedException::new);
  }

  /** Stops the rest of this member after its state has failed. Any thread; called once. */
  void halt() {
    requests.fail(rejection());
    control.fail(rejection());
    if (!node.isRemoved()) {
      Tasks.executeOrRun(base.threads().calls(), node::fail);
    }
  }
}
