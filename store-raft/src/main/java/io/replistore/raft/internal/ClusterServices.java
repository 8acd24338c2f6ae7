package io.replistore.raft.internal;

import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.command.Command;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.members.ClusterVersion;
import io.replistore.core.members.Incarnation;
import io.replistore.raft.internal.bootstrap.HeaderProbe;
import io.replistore.raft.internal.bootstrap.MessageHeader;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.bootstrap.SplitBrainGuard;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.ReplicationControl;
import io.replistore.raft.internal.corruption.CorruptionCheck;
import io.replistore.raft.internal.corruption.Standing;
import io.replistore.raft.internal.jraft.JRaftConfiguration;
import io.replistore.raft.internal.jraft.JRaftNode;
import io.replistore.raft.internal.jraft.JRaftReplication;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.membership.MemberAttributes;
import io.replistore.raft.internal.membership.MembershipView;
import io.replistore.raft.internal.membership.autopilot.Autopilot;
import io.replistore.raft.internal.membership.autopilot.AutopilotView;
import io.replistore.raft.internal.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.membership.change.AddressLookup;
import io.replistore.raft.internal.membership.change.AddressUpdates;
import io.replistore.raft.internal.membership.change.ConfiguredPeers;
import io.replistore.raft.internal.membership.change.MemberChangeDriver;
import io.replistore.raft.internal.membership.change.MemberChangeRequests;
import io.replistore.raft.internal.membership.change.MembershipLeader;
import io.replistore.raft.internal.membership.change.RejoinCoordinator;
import io.replistore.raft.internal.membership.health.HealthMonitor;
import io.replistore.raft.internal.membership.health.HealthView;
import io.replistore.raft.internal.membership.health.MemberReports;
import io.replistore.raft.internal.membership.health.Readiness;
import io.replistore.raft.internal.membership.health.ReplicationWatchdog;
import io.replistore.raft.internal.membership.health.SlowLeaderCheck;
import io.replistore.raft.internal.propose.RaftProposer;
import io.replistore.raft.internal.wire.ReportResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Creates and wires the components that manage cluster membership: membership changes, member
 * reports and health.
 */
final class ClusterServices {
  private final MemberContext context;
  private final MemberNode node;
  private final MemberReports reports;
  private final ReplicationControl replication;
  private final MembershipLeader leader;
  private final MemberChangeDriver driver;
  private final HealthMonitor monitor;
  private final Readiness readiness;
  private final HealthView health;
  private final MemberChangeRequests changes;
  private final MembershipView membership;
  private final SettingsReporter reporter;
  private final Autopilot autopilot;
  private final AutopilotView autopilotView;
  private final MemberAttributes attributes;
  private final PeerIdentities others;
  private final ConfiguredPeers peers;
  private final CorruptionCheck corruptionCheck;
  private final SplitBrainGuard splitBrain;
  private final StallDetector stalls;
  private final SlowLeaderCheck slowLeader;

  /**
   * Creates the components.
   *
   * @param requests commits changes to the member table and makes reads of it linearizable
   * @param others what the other members report about themselves
   * @param events runs application code
   */
  ClusterServices(
      MemberContext context,
      LocalState state,
      RequestServices requests,
      MemberNode node,
      PeerIdentities others,
      HeaderProbe probe,
      Standing standing,
      Executor events) {
    this.context = context;
    this.node = node;
    this.others = others;
    reports =
        new MemberReports(
            context,
            () -> report(state),
            node::committedIndex,
            this::hasVote,
            node::onRemoved,
            node::onReplaced);
    stalls = new StallDetector(context.ticker(), node, this::appliedElsewhere);
    state.serving().measureStallsBy(stalls::stalledFor);
    RaftProposer proposer = requests.proposer();
    replication = new JRaftReplication(node, requests.transfer(), () -> proposeNothing(proposer));
    leader =
        new MembershipLeader(
            context, proposer, reports, replication, others::incarnation, this::waitingAt);
    driver =
        new MemberChangeDriver(
            context,
            new JRaftConfiguration(node, context.ticker(), () -> proposeNothing(proposer)),
            bound -> proposer.proposeInTerm(bound.command(), bound.term(), bound.timeout()),
            replication::transfer,
            others::idFor,
            others::commonVersion);
    peers =
        new ConfiguredPeers(
            context, leader, others::isConfiguredAsPeer, others::awaitsAdmission, state::fail);
    state.alarmSources().raiseWhen(Alarm.PEERS_MISSING, peers::isAlarming);
    splitBrain = new SplitBrainGuard(context, others, probe, () -> probesNonMembers(state));
    state
        .alarmSources()
        .raiseWhen(
            Alarm.CLUSTER_ID_MISMATCH,
            () ->
                splitBrain.isAlarming()
                    || (context.leadership().view().isLeading() && others.hasForeignMember()));
    corruptionCheck = new CorruptionCheck(context, state, standing);
    state.alarmSources().explain(Alarm.CORRUPT, corruptionCheck::describeDispute);
    state.alarmSources().checkDataWith(corruptionCheck);
    state.alarmSources().raiseWhen(Alarm.DATA_UNVERIFIED, corruptionCheck::isOverdue);
    attributes = new MemberAttributes(context);
    reporter = new SettingsReporter(context, () -> state.serving().failure() == null);
    autopilot = new Autopilot(context, leader, reports, replication, reporter);
    AddressUpdates addresses = new AddressUpdates(context, leader, reports);
    AddressLookup lookup = new AddressLookup(context, events);
    RejoinCoordinator rejoins =
        new RejoinCoordinator(context, leader, others::incarnation, this::isResponding);
    ReplicationWatchdog watchdog =
        new ReplicationWatchdog(context, reports, replication, others::withoutData);
    slowLeader =
        new SlowLeaderCheck(
            context,
            reports,
            replication,
            () -> Math.max(state.machine().appliedIndex(), node.appliedIndex()),
            node::takeSlowestReadNanos);
    autopilotView = new AutopilotView(context, autopilot, reporter);
    readiness =
        new Readiness(
            context,
            reports,
            new ReadinessSources(state, node, others, context.calls(), reporter, autopilotView));
    monitor =
        new HealthMonitor(
            context,
            reports,
            state.serving()::failure,
            readiness::state,
            watchdog::isStalled,
            others::withoutData,
            () -> onRound(watchdog, addresses, lookup, rejoins));
    autopilot.pollWith(monitor::pollNow);
    health = new HealthView(context, monitor, reports, readiness);
    changes = new MemberChangeRequests(context, leader, state.serving()::reason);
    membership = new MembershipView(context, changes, requests, autopilotView);
    Runnable unused = context.leadership().addListener(this::onLeadership);
    Runnable unusedToo = context.members().addListener(this::onTable);
    Runnable unusedAlso =
        context.leadership().addListener(view -> completeRestore(view, state, proposer));
  }

  /** A restored store reaches its revision with the first command, which must not need a client. */
  private void completeRestore(LeaderTracker.View view, LocalState state, RaftProposer proposer) {
    if (view.isLeading() && state.store().meta().isJumpPending()) {
      context.timing().retries().soon(() -> proposeNothing(proposer));
    }
  }

  /** The voters do; without a leader the learners do too, since they may have the last copy. */
  private boolean probesNonMembers(LocalState state) {
    return state.serving().failure() == null
        && (context.members().isVoter() || context.leadership().view().leader() == null);
  }

  /** This member's status report. */
  private MemberReport report(LocalState state) {
    Term term = new Term(context.leadership().view().term());
    long applied = Math.max(state.machine().appliedIndex(), node.appliedIndex());
    return state.report(node.role(), term, node.committedIndex(), applied);
  }

  /**
   * The highest index that another member has applied. One with a different history can report any
   * index, so only the leader's counts beyond this member's commit index.
   */
  private long appliedElsewhere() {
    MemberId leader = context.leadership().view().leader();
    long committed = node.committedIndex();
    return context.members().others().stream()
        .mapToLong(id -> id.equals(leader) ? appliedBy(id) : Math.min(appliedBy(id), committed))
        .max()
        .orElse(0);
  }

  private long appliedBy(MemberId id) {
    return reports
        .lastReport(id)
        .filter(received -> received.error() == null)
        .flatMap(MemberReports.LastReport::report)
        .map(MemberReport::appliedIndex)
        .orElse(0L);
  }

  /** Checks the files of {@code disk} with each round, until the result is closed. */
  DirectoryWatch watch(MemberDisk disk, LocalState state) {
    DirectoryWatch watch = new DirectoryWatch(context.config(), disk, state, stalls);
    monitor.withEachRound(watch::check);
    return watch;
  }

  /** Called after each round of health checks. */
  private void onRound(
      ReplicationWatchdog watchdog,
      AddressUpdates addresses,
      AddressLookup lookup,
      RejoinCoordinator rejoins) {
    stalls.onRound();
    rejoins.check();
    peers.onRound();
    splitBrain.onRound();
    watchdog.check();
    slowLeader.check();
    addresses.check();
    lookup.check();
    reporter.check();
    autopilot.onRound();
    readiness.onRound();
    corruptionCheck.onRound();
    if (context.members().table().version().isBefore(ClusterVersion.CURRENT)) {
      // The last member on an older release may have been upgraded.
      driver.wake();
    }
  }

  private void onLeadership(LeaderTracker.View view) {
    leader.onLeadership(view);
    reporter.onLeadership(view);
    context.timing().retries().soon(readiness::onChange);
    if (view.isLeading()) {
      others.onLeading();
      driver.wake();
    }
  }

  private void onTable() {
    leader.onTable(context.members().table());
    driver.wake();
    node.onTable();
    peers.onTable();
    context.timing().retries().soon(readiness::onChange);
  }

  private void proposeNothing(RaftProposer proposer) {
    CompletableFuture<?> unused =
        proposer.proposeInTerm(
            new Command.LeaseCheckpoint(List.of()),
            context.leadership().view().term(),
            context.config().requestTimeout());
  }

  private Optional<String> waitingAt(MemberId id) {
    return autopilot.waitingAt(id);
  }

  /**
   * Whether a reachable voter can vote. A member that restarted without its data cannot until it is
   * readmitted; an initial member can, even if it has received no entries yet.
   */
  private boolean hasVote(MemberId id) {
    OptionalInt expected = OptionalInt.of(context.members().incarnation(id).number());
    return others.withData().contains(id) || others.incarnation(id).equals(expected);
  }

  /** Whether {@code id} responds to this member's Raft node, which is the leader. */
  private boolean isResponding(MemberId id) {
    JRaftNode running = node.get();
    return running != null && running.isResponding(id);
  }

  /**
   * This member's status report.
   *
   * @param header the header that {@code requester} sent; null if it runs an older release
   */
  ReportResponse reportTo(MemberId requester, @Nullable MessageHeader header) {
    others.onQuestion(requester, header);
    int incarnation = header == null ? Incarnation.FIRST : header.incarnation();
    return reports.response(new Incarnation(requester, incarnation)).with(readiness.state());
  }

  /** Starts a leadership transfer; returns whether it started. */
  boolean transfer() {
    return replication.transfer();
  }

  /** See {@link AutopilotView#transferVote}. */
  void transferVote() {
    autopilotView.transferVote();
  }

  MembershipLeader leader() {
    return leader;
  }

  SettingsReporter reporter() {
    return reporter;
  }

  Autopilot autopilot() {
    return autopilot;
  }

  MemberAttributes attributes() {
    return attributes;
  }

  CorruptionCheck corruptionCheck() {
    return corruptionCheck;
  }

  HealthView health() {
    return health;
  }

  MembershipView membership() {
    return membership;
  }

  /** Starts polling the other members. The Raft node must have started. */
  void start() {
    peers.onTable();
    monitor.start();
    driver.wake();
  }

  /** Called when this member has failed with {@code cause}; it makes no more membership changes. */
  void fail(StoreException cause) {
    changes.close(cause);
  }

  void close() {
    changes.close(new StoreClosedException());
    monitor.close();
    corruptionCheck.close();
    driver.close();
  }
}
