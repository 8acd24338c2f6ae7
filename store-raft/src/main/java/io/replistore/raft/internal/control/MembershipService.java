package io.replistore.raft.internal.control;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.notes.UpgradeNote;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.control.loop.ControlLoop;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.control.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.control.membership.change.AddressLookup;
import io.replistore.raft.internal.control.membership.change.AddressUpdates;
import io.replistore.raft.internal.control.membership.change.MemberChangeDriver;
import io.replistore.raft.internal.control.membership.change.MemberChangeRequests;
import io.replistore.raft.internal.control.membership.change.MembershipLeader;
import io.replistore.raft.internal.control.membership.change.UpgradeFinalizer;
import io.replistore.raft.internal.control.membership.plan.ConfiguredPeers;
import io.replistore.raft.internal.control.membership.plan.MembershipController;
import io.replistore.raft.internal.control.upgrade.UpgradeClock;
import io.replistore.raft.internal.control.view.AutopilotView;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.propose.RaftProposer;
import io.replistore.raft.internal.io.jraft.node.JRaftConfiguration;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.rpc.PeerService.Route;
import io.replistore.raft.internal.io.rpc.PeerService.Sender;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link ControlPlane} that changes the member table: members and their votes,
 * addresses, settings and the cluster's version.
 */
final class MembershipService {
  private final MemberContext context;
  private final ControlLoop loop;
  private final MembershipLeader leader;
  private final UpgradeClock upgrade;
  private final UpgradeFinalizer finalizer;
  private final MemberChangeDriver driver;
  private final MemberChangeRequests changes;
  private final ConfiguredPeers configured;
  private final AddressUpdates addresses;
  private final AddressLookup lookup;
  private final SettingsReporter reporter;
  private final MembershipController controller;
  private final AutopilotView autopilot;

  /** The incarnations that have had their extra rounds. One that is not admitted keeps polling. */
  private final Set<Incarnation> noticed = ConcurrentHashMap.newKeySet();

  MembershipService(
      MemberContext context,
      MemberBase base,
      RequestServices requests,
      MemberNode node,
      Prober prober,
      ClusterIdGuard clusterId,
      ControlLoop loop,
      ReplicationControl replication,
      Runnable proposeNoOp) {
    this.context = context;
    this.loop = loop;
    LocalState state = base.state();
    RaftProposer proposer = requests.proposer();
    KnownPeers peers = prober.known();
    Procedures admin = base.threads().admin();
    leader = new MembershipLeader(context, admin, proposer, requests, prober, replication);
    upgrade =
        new UpgradeClock(
            context,
            peers,
            new UpgradeNote(base.disk().notes(), base.disk().version()),
            base.environment().minimumVersion(),
            state.duties().get(DutyKind.UPGRADE_PROGRESS),
            loop);
    finalizer =
        new UpgradeFinalizer(context, admin, prober, proposer::proposeInTerm, this::rejection);
    driver =
        new MemberChangeDriver(
            context,
            base.threads().memberChanges(),
            new JRaftConfiguration(node, context.ticker(), proposeNoOp),
            proposer::proposeInTerm,
            replication::transfer,
            clusterId::offer,
            upgrade::allowedVersion);
    changes = new MemberChangeRequests(context, leader, this::rejection);
    configured = new ConfiguredPeers(context, peers, state::fail);
    addresses = new AddressUpdates(context, prober);
    reporter = new SettingsReporter(context, loop);
    lookup = new AddressLookup(context, base.storeThreads().events(), this::afterDiscovery);
    controller =
        new MembershipController(context, loop, prober, leader, replication, configured, reporter);
    autopilot = new AutopilotView(context, controller, reporter);
  }

  /** Compares the cluster with the configured peers. A step of the control loop. */
  void observe() {
    configured.onRound();
  }

  /** Spreads addresses and settings, and starts at most one change. A step of the control loop. */
  void act() {
    addresses.check();
    lookup.check();
    reporter.check();
    controller.onRound();
    upgrade.onRound();
    // Only then, or the driver would keep its thread for the whole rollback window.
    if (driver.mayRaiseVersion(context.members().table())) {
      driver.wake(); // The last member has been upgraded, or the rollback window has ended.
    }
  }

  /** A new instance may not have known any address to announce itself at. */
  private void afterDiscovery(Runnable onResult) {
    loop.react(() -> {
      onResult.run();
      reporter.check();
    });
  }

  /** Runs the discovery now, because silent peers can delay the first round. Any thread. */
  void discoverSoon() {
    loop.execute(lookup::check);
  }

  /** On the leader, continues the change that the member table calls for. Any thread. */
  void resumeChange() {
    driver.wake();
  }

  /** A new incarnation may be waiting to be admitted. Any thread. */
  void onPolledBy(Incarnation sender) {
    if (context.leadership().view().isLeading()
        && sender.number() != 0
        && !sender.equals(context.members().incarnation(sender.id()))
        && noticed.add(sender)) {
      loop.followUp();
    }
  }

  void onLeadership(LeaderTracker.View view) {
    noticed.clear();
    leader.wake();
    reporter.onLeadership(view);
  }

  void onTable() {
    leader.wake();
    driver.wake();
    if (context.members().learners().stream().anyMatch(leader::isAssumed)) {
      loop.followUp(); // It is probably being started.
    }
  }

  /** Has the control loop compare {@code table} with the configured peers. */
  void checkPeersSoon(MemberTable table) {
    loop.react(() -> configured.onTable(table));
  }

  /**
   * The peer calls that this service handles.
   *
   * @param onNamesake gets the address of another process that announces this member's name
   */
  List<Route<?, ?>> routes(Consumer<String> onNamesake) {
    return List.of(
        new Route<>(
            PeerCall.CHANGE_MEMBERS, (request, from) -> leader.change(request, from.timeout())),
        new Route<>(PeerCall.ANNOUNCE, (settings, from) -> announce(settings, from, onNamesake)),
        new Route<>(
            PeerCall.AUTOPILOT_STATUS,
            (none, from) ->
                controller
                    .autopilotStatus()
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(MembershipService::notLeader)),
        Route.immediate(PeerCall.UPGRADE_PROGRESS, (none, from) -> upgrade.progress()),
        new Route<>(
            PeerCall.FINALIZE_UPGRADE, (none, from) -> finalizer.finalizeHere(from.timeout())),
        Route.immediate(PeerCall.MOVED, (moved, from) -> onMoved(moved.getKey(), moved.getValue())),
        Route.immediate(PeerCall.ADDRESS, (id, from) -> addressOf(id)));
  }

  private CompletableFuture<Boolean> announce(
      MemberSettings settings, Sender from, Consumer<String> onNamesake) {
    if (settings.member().equals(context.members().self())
        && !settings.address().equals(context.members().selfAddress())
        && !from.header().hasEntries()) {
      onNamesake.accept(settings.address());
      return notLeader();
    }
    boolean isForAnyMember = !from.target().equals(context.members().self());
    return isForAnyMember && !context.leadership().view().isLeading()
        ? reporter.forward(settings)
        : controller.onSettings(settings);
  }

  private PeerCall.Empty onMoved(MemberId id, String address) {
    Members members = context.members();
    if (id.equals(context.leadership().view().leader())) {
      members.trustLeader(id);
    }
    if (members.mayContain(id) && !id.equals(members.self())) {
      members.addresses().onAnnounced(id, address);
    }
    return PeerCall.Empty.VALUE;
  }

  private Map.Entry<MemberId, String> addressOf(MemberId id) {
    return context
        .members()
        .table()
        .get(id)
        .map(member -> Map.entry(id, member.address()))
        .orElseThrow(() -> new UnavailableException("there is no member " + id));
  }

  private static <T> CompletableFuture<T> notLeader() {
    return CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  private @Nullable StoreException rejection() {
    return context.lifecycle().availability().rejection();
  }

  /** The raised alarms with their texts. */
  Map<Alarm, String> alarms() {
    return configured.isAlarming() ? Map.of(Alarm.PEERS_MISSING, "") : Map.of();
  }

  SettingsReporter reporter() {
    return reporter;
  }

  AutopilotView autopilot() {
    return autopilot;
  }

  MemberChangeRequests changes() {
    return changes;
  }

  UpgradeFinalizer finalizer() {
    return finalizer;
  }

  Optional<RollbackWindow> rollbackWindow() {
    return upgrade.window();
  }

  /** Fails the application's pending and future membership changes with {@code cause}. */
  void rejectChanges(StoreException cause) {
    changes.close(cause);
  }
}
