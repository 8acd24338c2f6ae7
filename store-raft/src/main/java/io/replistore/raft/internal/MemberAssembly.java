package io.replistore.raft.internal;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.RaftThreads;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.LeaderSearch;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.ControlPlane;
import io.replistore.raft.internal.control.bootstrap.MissingQuorum;
import io.replistore.raft.internal.control.bootstrap.NodeLauncher;
import io.replistore.raft.internal.control.clones.CloneCheck;
import io.replistore.raft.internal.control.health.OperatorEvents;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.control.membership.change.LeaderTransfers;
import io.replistore.raft.internal.control.recovery.Recovery;
import io.replistore.raft.internal.control.repair.DataProtection;
import io.replistore.raft.internal.control.view.ClusterParts;
import io.replistore.raft.internal.control.view.MemberObserver;
import io.replistore.raft.internal.data.MemberMetrics;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.apply.RaftStateMachine;
import io.replistore.raft.internal.data.leader.LeaderAges;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.data.snapshot.SnapshotReads;
import io.replistore.raft.internal.data.space.SpaceMonitor;
import io.replistore.raft.internal.data.space.SpaceReclaimer;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.CommitMarks;
import io.replistore.raft.internal.io.jraft.Divergence;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.internal.io.rpc.MemberConnections;
import io.replistore.raft.internal.io.rpc.PeerService;
import io.replistore.raft.internal.io.rpc.RpcCalls;
import io.replistore.raft.internal.io.transport.call.Peers;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates the components of one incarnation of a member, starts them, and closes them in reverse
 * order. {@link MemberStore} owns what outlasts them. Components that need each other get method
 * references, which nothing calls before {@link #start}.
 */
final class MemberAssembly implements RaftStateMachine.Listener, AutoCloseable {
  private static final Log log = Slf4jLog.of(MemberAssembly.class);

  private final RaftStoreConfig config;
  private final MemberEnvironment environment;
  private final MemberBase base;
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
  private final LeaderSearch leaderSearch;
  private final CloneCheck clones;
  private final NodeLauncher launcher;
  private final MemberSnapshots snapshots;
  private final SnapshotReads snapshotReads;
  private final DataProtection protection;
  private final RequestServices requests;
  private final MemberMetrics metrics;
  private final SpaceMonitor space;
  private final ControlPlane control;
  private final LeaderTransfers transfers;
  private final ClusterParts cluster;

  private volatile @Nullable MemberConnections connections;
  private volatile Runnable stopLogging = () -> {};

  /**
   * On failure, closes everything that was already opened.
   *
   * @param counts creates the snapshot counter from the index of the newest snapshot
   */
  MemberAssembly(RaftStoreConfig config, LongFunction<SnapshotCounts> counts, MemberBase base) {
    this.config = config;
    this.environment = base.environment();
    this.base = base;
    members = Members.of(config);
    disk = base.disk();
    state = base.state();
    RaftThreads threads = base.threads();
    electionTimeout = new AdaptiveElectionTimeout(threads.ticker(), config.electionTimeout());
    try {
      clusterId = new ClusterIdGuard(disk);
      joinTable();
      peers = new KnownPeers(members, this::header, () -> control().onEvidence(), threads.ticker());
      context =
          new MemberContext(
              config,
              members,
              new LeaderTracker(
                  config.self(),
                  this::reasonWithoutLeader,
                  timeout -> control().bootstrap().onRequest(timeout)),
              MemberClock.of(threads.ticker(), threads.calls()),
              new RpcCalls(members, peers, this::transport, threads.calls(), threads.urgent()),
              base.lifecycle());
      node = new MemberNode(context, state, new CommitMarks(disk.commitMarks()), base.onObsolete());
      prober = new Prober(context, peers, node);
      leaderSearch = new LeaderSearch(context, prober);
      clones = new CloneCheck(context, prober, disk.notes(), this::onClone);
      launcher = new NodeLauncher(context, base, clusterId, this::wiring);
      snapshots =
          new MemberSnapshots(
              config,
              disk,
              counts.apply(disk.newestSnapshotIndex()),
              node,
              () -> state.store().flush(),
              state.duties().get(DutyKind.SNAPSHOT),
              threads.snapshots());
      snapshotReads = new SnapshotReads(threads.snapshots());
      protection = new DataProtection(config, base);
      closer.add(protection::close);
      requests =
          new RequestServices(context, state, base.lessor(), threads.completer(), threads.raft());
      closer.add(base.lessor().follow(state, context.leadership(), requests.proposer()));
      metrics = new MemberMetrics(context, state, requests, snapshots, node, environment.network());
      space =
          new SpaceMonitor(
              context,
              disk,
              state,
              snapshots,
              new SpaceReclaimer(config, disk.volume(), state, requests, requests, snapshots),
              base.capacity(),
              base.compaction(),
              threads.space());
      requests.proposer().admitBy(space.guard()::admit);
      control =
          new ControlPlane(
              context,
              base,
              requests,
              node,
              prober,
              clusterId,
              launcher,
              clones,
              protection,
              space);
      transfers = new LeaderTransfers(context, state, requests, node);
      cluster = control.parts(requests, transfers);

    } catch (RuntimeException | Error e) {
      closer.run();
      throw e;
    }
  }

  private MessageHeader header() {
    return control.bootstrap().complete(clusterId.header(members));
  }

  private NodeLauncher.Wiring wiring() {
    return new NodeWiring(
        context,
        base,
        node,
        requests,
        snapshots,
        snapshotReads,
        space.guard(),
        electionTimeout,
        clusterId,
        control,
        Objects.requireNonNull(connections),
        this);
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

    PeerRoutes routes =
        new PeerRoutes(state, requests, control, space.guard(), transfers, base.attributes());
    MemberConnections opened =
        new MemberConnections(
            context,
            peers,
            clusterId,
            prober.listed(),
            new PeerService(members, prober.listed(), routes.all()),
            base.threads(),
            environment.network());
    closer.add(opened::close);
    connections = opened;
    if (damage != null) {
      state.fail(damage);
    }
    closer.add(clones::close);
    clones.start(this::startConnected);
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
          // Even before the migration, this member may store what older releases cannot read.
          disk.recordVersion(members.table().version().orLater(environment.minimumVersion()));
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
        disk.notes().write(Note.DIVERGED, damage.finding());
      }
    } catch (StoreException e) {
      cause.addSuppressed(e);
    }
    // Halting the node makes it report an error too, which is no damage.
    if (context.lifecycle().isActive()) {
      state.fail(cause);
    }
  }

  @Override
  public void onTaken(long index, long term) {
    node.marks().add(index, term);
  }

  @Override
  public void beforeApply() {
    node.marks().save();
  }

  @Override
  public void onApplied(long entries, long skipped, long bytes) {
    metrics.onApplied(entries);
    snapshots.count(entries + skipped, bytes);
    space.onApplied(bytes);
  }

  @Override
  public void beforeSnapshotLoad(long index) {
    protection.beforeSnapshotLoad(index);
  }

  private void startConnected() {
    // Nothing that can fail may come between starting the node and registering its shutdown.

    closer.add(control.directory()::close);
    closer.add(launcher::close);
    closer.add(this::leave);
    closer.add(this::reject);
    control.health().addListener(snapshots::check);
    space.start();
    control.startMember();
    stopLogging =
        new MemberObserver(context, state, control.health(), snapshots.counts())
            .begin(
                Slf4jLog.of(RaftMember.class), base.threads().calls(), environment.gate()::isEnded);
    closer.add(stopLogging);
    control.start();
    StoreException failure = context.lifecycle().availability().reportedFailure();
    if (failure != null) {
      throw failure;
    }
  }

  private Optional<String> reasonWithoutLeader() {
    return peers
        .foreignPeers()
        .map(this::withOwnData)
        .or(peers::unsupportedPeers)
        .or(context::handshakeFailure)
        .or(prober.listed()::reason)
        .or(control.bootstrap()::reason)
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
    return context.lifecycle().hasDamagedData();
  }

  /** See {@link LeaderTracker#needLeaderWithin}. */
  void needLeaderWithin(Duration timeout) {
    context.leadership().needLeaderWithin(timeout);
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

  LeaderSearch leaderSearch() {
    return leaderSearch;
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
  void handOver() {
    if (!environment.gate().isEnded() && context.lifecycle().isActive()) {
      cluster.autopilot().transferVote();
      stopLogging.run(); // The remaining members log the election.
      transfers.handOver();
    }
  }

  /** Rejects new requests and fails pending ones. */
  void reject() {
    control.close();
    base.threads().closeProcedures();
    space.close();
    requests.close(
        context.lifecycle().availability().isSuspended()
            ? rejection()
            : new StoreClosedException());
  }

  private void leave() {
    if (!environment.gate().isEnded()) {
      requests.handover().beforeShutdown();
    }
  }

  private StoreException rejection() {
    return Objects.requireNonNullElseGet(
        context.lifecycle().availability().rejection(), StoreClosedException::new);
  }

  /** Stops the rest of this member after its state has failed. Any thread. */
  void halt() {
    requests.fail(rejection());
    control.fail(rejection());
    if (!node.isRemoved()) {
      Tasks.executeOrRun(base.threads().calls(), node::fail);
    }
  }
}
