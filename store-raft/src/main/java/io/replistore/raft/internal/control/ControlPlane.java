package io.replistore.raft.internal.control;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.State;
import io.replistore.raft.internal.common.peers.HeaderProbe;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.control.bootstrap.Bootstrap;
import io.replistore.raft.internal.control.bootstrap.MemberStart;
import io.replistore.raft.internal.control.bootstrap.NodeLauncher;
import io.replistore.raft.internal.control.bootstrap.SplitBrainGuard;
import io.replistore.raft.internal.control.clones.CloneCheck;
import io.replistore.raft.internal.control.clones.NameCheck;
import io.replistore.raft.internal.control.corruption.CorruptionCheck;
import io.replistore.raft.internal.control.health.HealthView;
import io.replistore.raft.internal.control.loop.ControlLoop;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.control.membership.change.LeaderTransfers;
import io.replistore.raft.internal.control.repair.DataProtection;
import io.replistore.raft.internal.control.repair.DirectoryWatch;
import io.replistore.raft.internal.control.repair.PeerReportCollector;
import io.replistore.raft.internal.control.view.ClusterParts;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.propose.RaftProposer;
import io.replistore.raft.internal.data.space.SpaceMonitor;
import io.replistore.raft.internal.io.jraft.node.JRaftReplication;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.rpc.PeerService.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The components that keep a member in its cluster, and the order in which the {@link ControlLoop}
 * runs them. {@link MembershipService} and {@link HealthService} hold most of them; this class adds
 * the bootstrap and the checks of the member's identity and data.
 */
public final class ControlPlane implements ControlLoop.Round {
  private final MemberContext context;
  private final LocalState state;
  private final RaftProposer proposer;
  private final MemberNode node;
  private final Prober prober;
  private final KnownPeers peers;
  private final ControlLoop loop;
  private final MemberStart start;
  private final DataProtection protection;
  private final PeerReportCollector collector;
  private final Predicate<MemberRemovedException> onObsolete;
  private final NameCheck names;
  private final DirectoryWatch directory;
  private final SpaceMonitor space;
  private final ReplicationControl replication;
  private final SplitBrainGuard splitBrain;
  private final MembershipService membership;
  private final HealthService health;
  private final CorruptionCheck corruptionCheck;

  public ControlPlane(
      MemberContext context,
      MemberBase base,
      RequestServices requests,
      MemberNode node,
      Prober prober,
      ClusterIdGuard clusterId,
      NodeLauncher launcher,
      CloneCheck clones,
      DataProtection protection,
      SpaceMonitor space) {
    this.space = space;
    this.protection = protection;
    this.onObsolete = base.onObsolete();
    this.context = context;
    this.state = base.state();
    this.proposer = requests.proposer();
    this.node = node;
    this.prober = prober;
    this.peers = prober.known();
    loop = new ControlLoop(context, base.threads().control(), this);
    start = new MemberStart(context, base, peers, launcher, loop::react);
    collector = new PeerReportCollector(context, prober);
    replication =
        new JRaftReplication(node, context.members(), requests.handover(), this::proposeNoOp);
    membership =
        new MembershipService(
            context, base, requests, node, prober, clusterId, loop, replication, this::proposeNoOp);
    splitBrain = new SplitBrainGuard(context, peers);
    names =
        new NameCheck(
            context,
            prober,
            membership.reporter().own(),
            loop,
            clones,
            base.disk()::base,
            base.disk().notes());
    health =
        new HealthService(context, state, requests, node, prober, space, replication, membership);
    directory = new DirectoryWatch(context, base.disk(), state, health.stalls());
    boolean mayLoadFiles =
        base.disk().volume().logBytes() > 0
            || base.disk().newestSnapshotIndex() > 0
            || context.config().restoreFrom().isPresent();
    corruptionCheck =
        new CorruptionCheck(
            context,
            state,
            protection.standing(),
            base.disk().notes(),
            mayLoadFiles,
            prober.known(),
            base.threads().checks(),
            loop);
    context.leadership().addListener(this::onLeadership);
    context.members().addListener(this::onTable);
  }

  /** Starts the Raft node or the bootstrap, once this member can send requests. Blocks. */
  public void startMember() {
    start.run();
  }

  /** Starts the loop, after {@link #startMember}. */
  public void start() {
    loop.start();
    membership.discoverSoon();
    membership.resumeChange();
  }

  @Override
  public CompletableFuture<Void> poll() {
    return prober.round();
  }

  /** Something has changed that the bootstrap may be waiting for. Any thread. */
  public void onEvidence() {
    if (context.lifecycle().state().isTentative()) {
      loop.react(() -> {});
    }
  }

  /** Another member has responded to a heartbeat of this one. */
  public void onHeartbeatResponse() {
    health.resignIfUnfit();
  }

  @Override
  public Optional<Duration> react() {
    names.step();
    if (context.members().isolation().isWaiting()) {
      start.onNamesake();
      return Optional.empty(); // The silence of peers is no evidence during the isolation.
    }
    boolean wasJoining = context.lifecycle().state() == State.JOINING;
    Optional<Duration> nextStep = bootstrap().step();
    if (wasJoining != (context.lifecycle().state() == State.JOINING)) {
      // Polls show the leader the new incarnation, and later show this member that it is ready.
      loop.followUp();
      membership.reporter().check(); // A round may wait for a silent peer.
    }
    List<HeaderProbe> wanted = new ArrayList<>(prober.listed().probes());
    wanted.addAll(bootstrap().probes());
    wanted.addAll(splitBrain.probes());
    return Stream.concat(nextStep.stream(), prober.probe(wanted).stream())
        .min(Comparator.naturalOrder());
  }

  @Override
  public void decide() {
    health.observe();
    membership.observe();
    checkIdentityAndData();
    health.checkReplication();
    membership.act();
    health.updateReadiness();
    corruptionCheck.onRound();
    health.publish();
  }

  private void checkIdentityAndData() {
    names.onRound();
    protection.onRound();
    checkSuperseded();
  }

  @Override
  public boolean isIdle() {
    return health.isIdle();
  }

  /** The checks may block on the disk, so they have another thread. */
  @Override
  public void onTick() {
    context.timing().retries().soon(this::checkDisk);
  }

  private void checkDisk() {
    directory.check();
    space.check();
    node.marks().syncIfDue();
  }

  private void onLeadership(LeaderTracker.View view) {
    onEvidence();
    membership.onLeadership(view);
    health.updateReadinessSoon();
    if (view.isLeading()) {
      peers.onLeading();
      membership.resumeChange();
      // A restored store reaches its revision with the first command, which must not need a client.
      if (state.store().meta().isJumpPending()) {
        context.timing().retries().soon(this::proposeNoOp);
      }
    }
  }

  private void onTable() {
    MemberTable table = context.members().table();
    membership.onTable();
    node.onTable();
    membership.checkPeersSoon(table);
    health.updateReadinessSoon();
  }

  private void proposeNoOp() {
    var _ =
        proposer.proposeInTerm(
            Command.noOp(), context.leadership().view().term(), context.config().requestTimeout());
  }

  private void checkSuperseded() {
    if (!context.members().isVoter()
        && context.lifecycle().isActive()
        && !health.state().isReady()) {
      collector.checkSuperseded(removal -> {
        if (!onObsolete.test(removal)) {
          state.fail(removal);
        }
      });
    }
  }

  /** Responds to a status request. */
  public ReportResponse reportTo(MemberId sender, MessageHeader header) {
    if (sender.equals(context.members().isolation().prober())) {
      throw new UnavailableException("the probe has reached its own sender");
    }
    peers.onPolledBy(sender, header);
    membership.onPolledBy(new Incarnation(sender, header.incarnation()));
    MemberTable table = context.members().table();
    boolean isRemoved = table.removed().contains(sender);
    boolean isReplaced =
        !isRemoved && table.replaced().contains(new Incarnation(sender, header.incarnation()));
    return new ReportResponse(
        node.report(), isRemoved || isReplaced, isReplaced, Optional.of(health.state()));
  }

  /** The peer calls that the control plane handles, apart from {@link #reportTo}. */
  public List<Route<?, ?>> routes() {
    List<Route<?, ?>> routes = new ArrayList<>(membership.routes(names::onNamesake));
    routes.addAll(health.routes());
    routes.add(
        Route.immediate(
            PeerCall.CORRUPTION_CHECK, (message, from) -> corruptionCheck.handle(message)));
    return routes;
  }

  /** The raised alarms with their texts. */
  public Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = space.alarms();
    alarms.putAll(membership.alarms());
    if (splitBrain.isAlarming()
        || (context.leadership().view().isLeading() && peers.hasForeignMember())) {
      alarms.put(Alarm.CLUSTER_ID_MISMATCH, "");
    }
    if (corruptionCheck.isDisputed()) {
      alarms.put(Alarm.CORRUPT, corruptionCheck.describeDispute());
    }

    protection.keptDataAlarm().ifPresent(text -> alarms.put(Alarm.DATA_SET_ASIDE, text));
    names.alarm().ifPresent(text -> alarms.put(Alarm.DUPLICATE_NAME, text));
    alarms.putAll(health.alarms());
    return alarms;
  }

  public ClusterParts parts(ReadBarrier barrier, LeaderTransfers transfers) {
    return new ClusterParts(
        context,
        node::role,
        transfers::request,
        health.view(),
        membership.changes(),
        barrier,
        membership.autopilot(),
        membership::rollbackWindow,
        membership.finalizer(),
        start::localData);
  }

  public Duration stalledFor() {
    return health.stalls().stalledFor();
  }

  public Bootstrap bootstrap() {
    return start.bootstrap();
  }

  public PeerReportCollector collector() {
    return collector;
  }

  public ReplicationControl replication() {
    return replication;
  }

  public CorruptionCheck corruptionCheck() {
    return corruptionCheck;
  }

  public HealthView health() {
    return health.view();
  }

  public DirectoryWatch directory() {
    return directory;
  }

  /** Called when this member has failed with {@code cause}, which ends its membership changes. */
  public void fail(StoreException cause) {
    membership.rejectChanges(cause);
  }

  public void close() {
    membership.rejectChanges(new StoreClosedException());
    loop.close();
    corruptionCheck.close();
  }
}
