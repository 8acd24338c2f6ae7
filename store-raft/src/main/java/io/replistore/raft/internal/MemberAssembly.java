package io.replistore.raft.internal;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.apply.LeaseListener;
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
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.bootstrap.RestoredMembers;
import io.replistore.raft.internal.clones.CloneCheck;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.PauseGate;
import io.replistore.raft.internal.jraft.AppliedEntry;
import io.replistore.raft.internal.jraft.Divergence;
import io.replistore.raft.internal.jraft.GuardedNode;
import io.replistore.raft.internal.jraft.HistoryGuard;
import io.replistore.raft.internal.jraft.JRaftNode;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.jraft.NodeProgress;
import io.replistore.raft.internal.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.internal.leader.LeaderAges;
import io.replistore.raft.internal.leader.LeaseClockSwitch;
import io.replistore.raft.internal.membership.ClusterView;
import io.replistore.raft.internal.membership.health.OperatorEvents;
import io.replistore.raft.internal.repair.PeerReportCollector;
import io.replistore.raft.internal.repair.PeerReports;
import io.replistore.raft.internal.rpc.RaftRpcClient;
import io.replistore.raft.internal.rpc.RpcCalls;
import io.replistore.raft.internal.snapshot.MemberSnapshots;
import io.replistore.raft.internal.snapshot.RejectedSnapshots;
import io.replistore.raft.internal.snapshot.SnapshotCounts;
import io.replistore.raft.internal.snapshot.SnapshotReads;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and wires the components of one incarnation of a member, and closes them in reverse
 * order. {@link MemberStore} owns what outlasts them.
 */
final class MemberAssembly implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MemberAssembly.class);

  private final RaftStoreConfig config;
  private final Closer closer = new Closer();
  private final PauseGate gate;
  private final Members members;
  private final LeaderTracker leadership;
  private final AdaptiveElectionTimeout electionTimeout;
  private final MemberDisk disk;
  private final RaftThreads threads;
  private final LocalState state;
  private final ClusterIdGuard clusterId;
  private final PeerIdentities others;
  private final MemberContext context;
  private final MemberNode node;
  private final MemberSnapshots snapshots;
  private final SnapshotReads snapshotReads;
  private final RaftStateMachine machine;
  private final RequestServices requests;
  private final ClusterServices clusterParts;
  private final ClusterView cluster;
  private final BootstrapAssembly bootstrap;
  private final MemberMetrics metrics;
  private final PeerReportCollector collector;

  /**
   * What the components are built on. The caller closes it after them.
   *
   * @param threads run this incarnation's tasks
   * @param storeThreads run application code
   * @param leases receives the listener for applied lease changes
   * @param damage what kept the disk or the state from opening; the Raft node then does not start
   */
  record Base(
      Members members,
      MemberDisk disk,
      LocalState state,
      RaftThreads threads,
      StoreThreads storeThreads,
      Consumer<LeaseListener> leases,
      @Nullable CorruptionException damage) {}

  /**
   * Creates and starts the components. On failure, closes everything that was already opened.
   *
   * @param counts creates the snapshot counter from the index of the newest snapshot
   */
  MemberAssembly(
      RaftStoreConfig config,
      MemberEnvironment environment,
      LongFunction<SnapshotCounts> counts,
      Base base) {
    this.config = config;
    gate = environment.gate();
    members = base.members();
    disk = base.disk();
    state = base.state();
    threads = base.threads();
    leadership = new LeaderTracker(config.self());
    electionTimeout = new AdaptiveElectionTimeout(threads.ticker(), config.electionTimeout());
    try {
      LeaseClockSwitch leaseClock = new LeaseClockSwitch(threads.ticker(), config);
      base.leases().accept(leaseClock.listener());
      closer.add(leaseClock::close);
      clusterId = new ClusterIdGuard(disk);
      joinTable();
      others = new PeerIdentities(members, clusterId, threads.ticker());
      RpcCalls calls = new RpcCalls(members, others, threads.calls(), threads.urgent());
      MemberClock timing = MemberClock.of(threads.ticker(), threads.calls());
      context = new MemberContext(config, members, leadership, timing, calls);
      bootstrap = new BootstrapAssembly(context, disk, others, calls, base.storeThreads());
      closer.add(bootstrap::close);
      leadership.explainBy(this::reasonWithoutLeader);
      node = new MemberNode(context, state);
      snapshots =
          new MemberSnapshots(
              config,
              disk,
              counts.apply(disk.newestSnapshotIndex()),
              node,
              () -> state.store().flush(),
              threads.snapshots());
      snapshotReads = new SnapshotReads(threads.snapshots());
      machine = newStateMachine();
      DataProtection protection = new DataProtection(config, base);
      closer.add(protection::close);
      machine.beforeSnapshotLoad(protection::beforeSnapshotLoad);
      requests =
          new RequestServices(context, state, leaseClock, threads.completer(), threads.raft());
      metrics = new MemberMetrics(context, state, requests, snapshots, node, environment.network());
      countApplied(metrics);
      clusterParts =
          new ClusterServices(
              context,
              state,
              requests,
              node,
              others,
              calls,
              protection.standing(),
              base.storeThreads().events());
      PeerRequestHandler handler =
          new PeerRequestHandler(context, state, requests, clusterParts, node);
      cluster =
          new ClusterView(
              context,
              handler,
              clusterParts.membership(),
              clusterParts.health(),
              clusterParts.attributes(),
              base.storeThreads().events());
      collector = new PeerReportCollector(context, others);
      state.whenFailed(this::onFailure);
      CloneCheck clones = new CloneCheck(context, disk::recordClone);
      MemberConnections connections =
          new MemberConnections(context, others, handler, threads, environment.network());
      closer.add(connections::close);
      calls.connect(connections.peers());
      if (base.damage() != null) {
        state.fail(base.damage());
      }
      closer.add(clones::close);
      clones.start(
          failure -> {
            state.fail(failure);
            connections.onClone();
          },
          () -> start(connections, environment.listens()));

      closer.add(LeaderAges.start(context, state.ages())::close);
    } catch (RuntimeException | Error e) {
      closer.run();
      throw e;
    }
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
    Runnable unused = members.addListener(record);
    if (members.isRemoved()) {
      throw new MemberRemovedException(config.self());
    }
    members.otherAddress().ifPresent(known -> OperatorEvents.logMove(log, config, known));
  }

  private RaftStateMachine newStateMachine() {
    return new RaftStateMachine(
        state.machine(),
        leadership,
        new RaftStateMachine.Executors(threads.completer(), snapshotReads),
        snapshots.counts(),
        this::stop);
  }

  /** Stops this member. A divergence is recorded first, so that a restart cannot forget it. */
  private void stop(StoreException cause) {
    try {
      if (cause instanceof CorruptionException damage && Divergence.isCauseOf(damage)) {
        disk.recordDivergence(damage.finding());
      }
    } catch (StoreException e) {
      cause.addSuppressed(e);
    }
    state.fail(cause);
  }

  private void countApplied(MemberMetrics metrics) {
    machine.reportTimes(state.timings());
    machine.whenApplied(
        (entries, passedOver, bytes) -> {
          metrics.onApplied(entries);
          snapshots.count(entries + passedOver, bytes);
          requests.onApplied();
        });
  }

  private void start(MemberConnections connections, boolean listens) {
    // Nothing that can fail may come between starting the node and registering its shutdown.
    NodeStart nodeStart =
        new NodeStart(
            () -> startNode(connections),
            started -> connect(connections, started),
            started -> withdraw(connections, started),
            started -> end(connections, started));
    closer.add(clusterParts.watch(disk, state)::close);
    closer.add(nodeStart::close);
    closer.add(this::leave);
    closer.add(this::reject);
    Runnable unused = clusterParts.health().addListener(snapshots::check);
    Runnable unusedToo = clusterParts.health().addListener(this::checkSuperseded);
    int incarnation = incarnationOnDisk();
    if (state.serving().failure() != null) {
      standBy(incarnation);
    } else {
      startOrDecide(incarnation, nodeStart, listens);
    }
    closer.add(
        new MemberObserver(context, state, clusterParts.health(), snapshots.counts())
            .begin(threads.calls(), gate::isEnded));
    clusterParts.start();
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
    if (!members.isVoter() && state.serving().failure() == null && !cluster.isReady()) {
      collector.checkSuperseded(state::fail);
    }
  }

  private void startOrDecide(int onDisk, NodeStart nodeStart, boolean listens) {
    if (onDisk == 0 && disk.base() != 0 && !members.table().isEmpty()) {
      RestoredMembers.check(members.table(), config.peers().keySet());
    }
    if (hasData() || (onDisk == 0 && bootstrap.beginsAtOnce())) {
      startAs(Math.max(onDisk, Incarnation.FIRST), nodeStart);
      return;
    }
    Bootstrap decision = bootstrap.prepare(listens, nodeStart, threads.calls(), state::fail);
    if (onDisk == 0) {
      bootstrap.connect(decision);
      decision.start();
    } else if (startAs(onDisk, nodeStart)) {
      // Only the node can find out whether the log is empty.
      decision.resume(onDisk);
      bootstrap.connect(decision);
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
      return false;
    }
  }

  private Optional<String> reasonWithoutLeader() {
    return others
        .foreignPeers()
        .map(this::withOwnData)
        .or(context.calls()::rejection)
        .or(bootstrap::reason)
        .or(() -> MissingQuorum.explain(members, others, isDamaged()))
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
    return state.serving().failure() instanceof CorruptionException;
  }

  /** Whether the state or a snapshot has more than the cluster's initial state. */
  private boolean hasData() {
    long base = disk.base() == 0 ? 0 : ClusterIdGuard.BASE_INDEX;
    return state.machine().appliedIndex() > base || disk.newestSnapshotIndex() > base;
  }

  private int incarnationOnDisk() {
    return hasData() ? Math.max(disk.incarnation(), Incarnation.FIRST) : disk.incarnation();
  }

  /** See {@link LeaderTracker#needLeaderWithin}. */
  void needLeaderWithin(Duration timeout) {
    leadership.needLeaderWithin(timeout);
  }

  /** Starts the node without querying peers, if it is still waiting for them. */
  void beginAlone() {
    bootstrap.beginAlone();
  }

  private void connect(MemberConnections connections, JRaftNode started) {
    connections.connect(started);
    snapshots.counts().onStarted();
    requests.connect(started);
    // A snapshot covers the node's applied index, which the node updates after each batch.
    started.parts().whenApplied(snapshots::check);
    RejectedSnapshots.follow(started, snapshotReads, clusterParts::transfer);
    node.onStarted(started);
  }

  private JRaftNode startNode(MemberConnections connections) {

    RaftRpcClient client = connections.client(electionTimeout);
    client.reportTimes(state.timings());
    GuardedNode created = requests.newNode(electionTimeout);
    try {
      return JRaftNode.start(
          context,
          machine,
          state.machine().appliedIndex(),
          created,
          new JRaftNode.Environment(
              disk, gate, client, loaded -> onLoaded(loaded, created, client), node.logListener()));
    } catch (CorruptionException e) {
      // The state may have the root cause. The node only reports that it did not start.
      StoreException cause = state.serving().failure();
      throw cause == null ? e : cause;
    }
  }

  /** Stops a node that has no log entry, and leaves the rest of the member ready for another. */
  private void withdraw(MemberConnections connections, JRaftNode started) {
    connections.disconnect();
    requests.connect(null);
    node.onWithdrawn();
    started.close();
    snapshots.counts().onStopped();
  }

  /** Rejects peers first, because a request fails in a node that is partly shut down. */
  private void end(MemberConnections connections, JRaftNode started) {
    connections.disconnect();
    // The node waits for a snapshot that is being saved or loaded.
    snapshotReads.close();
    started.close();
    node.awaitSync();
    snapshots.record(started.durableIndexAtClose());
  }

  RequestServices requests() {
    return requests;
  }

  ClusterView cluster() {
    return cluster;
  }

  MemberMetrics metrics() {
    return metrics;
  }

  boolean isLeading() {
    return leadership.view().isLeading();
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
    if (!gate.isEnded() && state.serving().failure() == null) {
      clusterParts.transferVote();
    }
  }

  /** Rejects new requests and fails pending ones. */
  void reject() {
    clusterParts.close();
    requests.close(state.serving().isRepairing() ? rejection() : new StoreClosedException());
  }

  /**
   * Prepares a leader's shutdown. Its Raft node will ask another member to start an election, which
   * that member can only win once the leader lease promises have been released.
   */
  private void leave() {
    if (!gate.isEnded()) {
      requests.transfer().prepareAndWait();
    }
  }

  /** Makes a starting node resume from this member's applied index. */
  private void onLoaded(NodeProgress loaded, GuardedNode created, RaftRpcClient client) {
    HistoryGuard history =
        new HistoryGuard(
            () -> AppliedEntry.of(state.store().meta()), loaded, created::currentTerm, this::stop);
    created.guardHistory(history);
    client.guardHistory(history);
    clusterId.onLoaded(
        loaded.bootstrapLog(created::currentTerm, disk.base() == 0 ? 0 : ClusterIdGuard.BASE_INDEX),
        !members.founders().isEmpty());
    long skipped =
        loaded.skipApplied(state.machine().appliedIndex(), state.machine().appliedTerm());
    loaded.awaitCommits();
    snapshots.onLoaded(loaded, skipped);
    loaded.replayMemberChanges();
  }

  private StoreException rejection() {
    return Objects.requireNonNullElseGet(state.serving().reason(), StoreClosedException::new);
  }

  /** Stops the rest of this member after its state has failed. Any thread; called once. */
  private void onFailure(StoreException cause) {
    requests.fail(rejection());
    clusterParts.fail(rejection());
    if (!node.isRemoved()) {
      log.error(
          state.serving().isRepairing()
              ? "store suspended for self-repair; intervene only if it does not resume store={} member={}"
              : "store stopped store={} member={}",
          members.cluster(),
          members.self(),
          cause);
      Tasks.executeOrRun(threads.calls(), node::fail);
    }
  }
}
