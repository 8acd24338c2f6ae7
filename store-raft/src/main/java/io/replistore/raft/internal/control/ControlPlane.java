package io.replistore.raft.internal.control;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.peers.HeaderProbe;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.control.bootstrap.Bootstrap;
import io.replistore.raft.internal.control.bootstrap.MemberStart;
import io.replistore.raft.internal.control.bootstrap.NodeLauncher;
import io.replistore.raft.internal.control.bootstrap.SplitBrainGuard;
import io.replistore.raft.internal.control.clones.CloneCheck;
import io.replistore.raft.internal.control.clones.NameCheck;
import io.replistore.raft.internal.control.corruption.CorruptionCheck;
import io.replistore.raft.internal.control.health.HealthView;
import io.replistore.raft.internal.control.health.Readiness;
import io.replistore.raft.internal.control.health.ReplicationWatchdog;
import io.replistore.raft.internal.control.health.Resignation;
import io.replistore.raft.internal.control.health.SlowDiskCheck;
import io.replistore.raft.internal.control.health.SlowNetworkCheck;
import io.replistore.raft.internal.control.health.StallDetector;
import io.replistore.raft.internal.control.loop.ControlLoop;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.control.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.control.membership.change.AddressLookup;
import io.replistore.raft.internal.control.membership.change.AddressUpdates;
import io.replistore.raft.internal.control.membership.change.LeaderTransfers;
import io.replistore.raft.internal.control.membership.change.MemberChangeDriver;
import io.replistore.raft.internal.control.membership.change.MemberChangeRequests;
import io.replistore.raft.internal.control.membership.change.MembershipLeader;
import io.replistore.raft.internal.control.membership.change.UpgradeFinalizer;
import io.replistore.raft.internal.control.membership.plan.ConfiguredPeers;
import io.replistore.raft.internal.control.membership.plan.MembershipController;
import io.replistore.raft.internal.control.repair.DataProtection;
import io.replistore.raft.internal.control.repair.DirectoryWatch;
import io.replistore.raft.internal.control.repair.PeerReportCollector;
import io.replistore.raft.internal.control.upgrade.UpgradeClock;
import io.replistore.raft.internal.control.view.AutopilotView;
import io.replistore.raft.internal.control.view.ClusterParts;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.propose.RaftProposer;
import io.replistore.raft.internal.data.space.SpaceMonitor;
import io.replistore.raft.internal.io.jraft.JRaftConfiguration;
import io.replistore.raft.internal.io.jraft.JRaftReplication;
import io.replistore.raft.internal.io.jraft.MemberNode;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The components that keep a member in its cluster, and the order in which the {@link ControlLoop}
 * runs them.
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
  private final SlowDiskCheck slowDisk;
  private final SlowNetworkCheck slowNetwork;
  private final StallDetector stalls;
  private final DirectoryWatch directory;
  private final SpaceMonitor space;
  private final ReplicationControl replication;
  private final MembershipLeader leader;
  private final UpgradeClock upgrade;
  private final UpgradeFinalizer finalizer;
  private final MemberChangeDriver driver;
  private final MemberChangeRequests changes;
  private final ConfiguredPeers configured;
  private final SplitBrainGuard splitBrain;
  private final ReplicationWatchdog watchdog;
  private final Resignation resignation;
  private final AddressUpdates addresses;
  private final AddressLookup lookup;
  private final SettingsReporter reporter;
  private final MembershipController controller;
  private final AutopilotView autopilot;
  private final Readiness readiness;
  private final HealthView health;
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
    stalls = new StallDetector(context.ticker(), node, this::appliedElsewhere);
    directory = new DirectoryWatch(context, base.disk(), state, stalls);
    replication = new JRaftReplication(node, requests.transfer(), this::proposeNoOp);
    leader = new MembershipLeader(context, proposer, requests, prober, replication);
    upgrade =
        new UpgradeClock(
            context,
            peers,
            base.disk().upgrade(),
            state.duties().get(DutyKind.UPGRADE_PROGRESS),
            loop);
    finalizer =
        new UpgradeFinalizer(context, prober, proposer::proposeInTerm, requests, this::rejection);
    driver =
        new MemberChangeDriver(
            context,
            new JRaftConfiguration(node, context.ticker(), this::proposeNoOp),
            proposer::proposeInTerm,
            replication::transfer,
            table ->
                peers.allAcceptClusterId(table)
                    ? OptionalLong.of(table.isEmpty() ? clusterId.own().id() : clusterId.offer())
                    : OptionalLong.empty(),
            upgrade::allowedVersion);
    changes = new MemberChangeRequests(context, leader, this::rejection);
    configured = new ConfiguredPeers(context, peers, state::fail);
    splitBrain = new SplitBrainGuard(context, peers);
    watchdog = new ReplicationWatchdog(context, prober, replication);
    resignation = new Resignation(context, node, requests.transfer());
    addresses = new AddressUpdates(context, prober);
    lookup = new AddressLookup(context, base.storeThreads().events(), loop::react);
    reporter = new SettingsReporter(context, loop);
    names =
        new NameCheck(
            context,
            prober,
            reporter.own(),
            loop,
            clones,
            base.disk()::base,
            base.disk().overlap());
    slowDisk = new SlowDiskCheck(context, node::syncTimes, node.fitness());
    slowNetwork = new SlowNetworkCheck(context, peers);
    controller =
        new MembershipController(context, loop, prober, leader, replication, configured, reporter);
    autopilot = new AutopilotView(context, controller, reporter);
    readiness =
        new Readiness(
            context,
            prober,
            new ReadinessSources(
                state, node, peers, context, reporter, autopilot, this::appliedElsewhere));
    health = new HealthView(context, prober, readiness, this::failure, watchdog::isStalled);
    boolean mayLoadFiles =
        base.disk().logBytes() > 0
            || base.disk().newestSnapshotIndex() > 0
            || context.config().restoreFrom().isPresent();
    corruptionCheck =
        new CorruptionCheck(
            context,
            state,
            protection.standing(),
            base.disk().restartGap(),
            mayLoadFiles,
            prober.known(),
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
    driver.wake();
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

  @Override
  public Optional<Duration> react() {
    names.step();
    if (context.members().isolation().isWaiting()) {
      start.onNamesake();
      return Optional.empty(); // The silence of peers is no evidence during the isolation.
    }
    Optional<Duration> nextStep = bootstrap().step();
    List<HeaderProbe> wanted = new ArrayList<>(bootstrap().probes());
    wanted.addAll(splitBrain.probes());
    return Stream.concat(nextStep.stream(), prober.probe(wanted).stream())
        .min(Comparator.naturalOrder());
  }

  @Override
  public void decide() {
    // Observe this member and its configuration.
    stalls.onRound();
    slowDisk.onRound();
    slowNetwork.onRound();
    node.fitness().setHandicap(handicap());
    configured.onRound();
    names.onRound();
    protection.onRound();
    checkSuperseded();
    // Keep replication going. This may transfer leadership.
    watchdog.check();
    // Spread addresses and settings.
    addresses.check();
    lookup.check();
    reporter.check();
    // Start at most one membership change.
    controller.onRound();
    upgrade.onRound();
    if (context.members().table().version().isBefore(ClusterVersion.CURRENT)) {
      driver.wake(); // The last member may have been upgraded, or the rollback window has ended.
    }
    // Report.
    readiness.onRound();
    corruptionCheck.onRound();
    health.onChange();
  }

  private Optional<LeaderFitness.Cause> handicap() {
    if (slowNetwork.isUnfitToLead()) {
      return Optional.of(LeaderFitness.Cause.NETWORK);
    }
    return space.isFull() ? Optional.of(LeaderFitness.Cause.SPACE) : Optional.empty();
  }

  @Override
  public boolean isIdle() {
    return health.isIdle() && !slowNetwork.isSuspected();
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
    leader.onLeadership(view);
    reporter.onLeadership(view);
    context.timing().retries().soon(readiness::onChange);
    if (view.isLeading()) {
      peers.onLeading();
      driver.wake();
      // A restored store reaches its revision with the first command, which must not need a client.
      if (state.store().meta().isJumpPending()) {
        context.timing().retries().soon(this::proposeNoOp);
      }
    }
  }

  private void onTable() {
    MemberTable table = context.members().table();
    leader.onTable(table);
    driver.wake();
    node.onTable();
    loop.react(() -> configured.onTable(table));
    context.timing().retries().soon(readiness::onChange);
  }

  /** A member that replaces an obsolete directory must not appear as removed. */
  private @Nullable StoreException failure() {
    return context.lifecycle().isActive() ? null : rejection();
  }

  private @Nullable StoreException rejection() {
    return context.lifecycle().availability().rejection();
  }

  private void proposeNoOp() {
    CompletableFuture<?> unused =
        proposer.proposeInTerm(
            Command.noOp(), context.leadership().view().term(), context.config().requestTimeout());
  }

  private void checkSuperseded() {
    if (!context.members().isVoter()
        && context.lifecycle().isActive()
        && !readiness.state().isReady()) {
      collector.checkSuperseded(
          removal -> {
            if (!onObsolete.test(removal)) {
              state.fail(removal);
            }
          });
    }
  }

  /**
   * The highest index that another member has applied. One with a different history can report any
   * index, so only the leader's counts beyond this member's commit index.
   */
  private long appliedElsewhere() {
    MemberId leading = context.leadership().view().leader();
    long committed = node.committedIndex();
    return context.members().others().stream()
        .mapToLong(
            id -> {
              long applied = peers.get(id).report().map(MemberReport::appliedIndex).orElse(0L);
              return id.equals(leading) ? applied : Math.min(applied, committed);
            })
        .max()
        .orElse(0);
  }

  /**
   * Responds to a status request.
   *
   * @param header the header of {@code sender}; null if it runs 0.1.0
   */
  public ReportResponse reportTo(MemberId sender, @Nullable MessageHeader header) {
    if (sender.equals(context.members().isolation().prober())) {
      throw new UnavailableException("the probe has reached its own sender");
    }
    peers.onPolledBy(sender, header);
    MemberTable table = context.members().table();
    boolean isRemoved = table.removed().contains(sender);
    boolean isReplaced =
        !isRemoved
            && table
                .replaced()
                .contains(
                    new Incarnation(
                        sender, header == null ? Incarnation.FIRST : header.incarnation()));
    return new ReportResponse(
        node.report(), isRemoved || isReplaced, isReplaced, Optional.of(readiness.state()));
  }

  /** The raised alarms with their texts. */
  public Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = space.alarms();
    if (configured.isAlarming()) {
      alarms.put(Alarm.PEERS_MISSING, "");
    }
    if (splitBrain.isAlarming()
        || (context.leadership().view().isLeading() && peers.hasForeignMember())) {
      alarms.put(Alarm.CLUSTER_ID_MISMATCH, "");
    }
    if (corruptionCheck.isDisputed()) {
      alarms.put(Alarm.CORRUPT, corruptionCheck.describeDispute());
    }

    protection.keptDataAlarm().ifPresent(text -> alarms.put(Alarm.DATA_SET_ASIDE, text));
    names.alarm().ifPresent(text -> alarms.put(Alarm.DUPLICATE_NAME, text));
    slowDisk.alarm().ifPresent(text -> alarms.put(Alarm.SLOW_DISK, text));
    slowNetwork.alarm().ifPresent(text -> alarms.put(Alarm.SLOW_NETWORK, text));
    return alarms;
  }

  public ClusterParts parts(ReadBarrier barrier, LeaderTransfers transfers) {
    return new ClusterParts(
        context,
        node::role,
        transfers::request,
        health,
        changes,
        barrier,
        autopilot,
        upgrade::window,
        finalizer);
  }

  public Duration stalledFor() {
    return stalls.stalledFor();
  }

  public NameCheck names() {
    return names;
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

  public Resignation resignation() {
    return resignation;
  }

  public MembershipLeader leader() {
    return leader;
  }

  public UpgradeClock upgrade() {
    return upgrade;
  }

  public UpgradeFinalizer finalizer() {
    return finalizer;
  }

  public SettingsReporter reporter() {
    return reporter;
  }

  public MembershipController controller() {
    return controller;
  }

  public CorruptionCheck corruptionCheck() {
    return corruptionCheck;
  }

  public HealthView health() {
    return health;
  }

  public DirectoryWatch directory() {
    return directory;
  }

  /** Called when this member has failed with {@code cause}; it makes no more membership changes. */
  public void fail(StoreException cause) {
    changes.close(cause);
  }

  public void close() {
    changes.close(new StoreClosedException());
    loop.close();
    corruptionCheck.close();
    driver.close();
  }
}
