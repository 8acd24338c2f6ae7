package io.replistore.raft.internal.control;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.control.health.HealthView;
import io.replistore.raft.internal.control.health.Readiness;
import io.replistore.raft.internal.control.health.ReplicationWatchdog;
import io.replistore.raft.internal.control.health.Resignation;
import io.replistore.raft.internal.control.health.SlowDiskCheck;
import io.replistore.raft.internal.control.health.SlowNetworkCheck;
import io.replistore.raft.internal.control.health.StallDetector;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.space.SpaceMonitor;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.rpc.PeerService.Route;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link ControlPlane} that detects stalls and slowness, transfers leadership away
 * from an unfit leader, and reports readiness and health.
 */
final class HealthService {
  private final MemberContext context;
  private final MemberNode node;
  private final KnownPeers peers;
  private final SpaceMonitor space;
  private final StallDetector stalls;
  private final SlowDiskCheck slowDisk;
  private final SlowNetworkCheck slowNetwork;
  private final ReplicationWatchdog watchdog;
  private final Resignation resignation;
  private final Readiness readiness;
  private final HealthView view;

  HealthService(
      MemberContext context,
      LocalState state,
      RequestServices requests,
      MemberNode node,
      Prober prober,
      SpaceMonitor space,
      ReplicationControl replication,
      MembershipService membership) {
    this.context = context;
    this.node = node;
    this.peers = prober.known();
    this.space = space;
    stalls = new StallDetector(context.ticker(), node, this::appliedElsewhere);
    watchdog = new ReplicationWatchdog(context, prober, replication);
    resignation = new Resignation(context, node, requests.handover());
    slowDisk = new SlowDiskCheck(context, node::syncTimes, node.fitness());
    slowNetwork = new SlowNetworkCheck(context, peers);
    readiness =
        new Readiness(
            context,
            prober,
            new ReadinessSources(
                state,
                node,
                peers,
                context,
                membership.reporter(),
                membership.autopilot(),
                this::appliedElsewhere));
    view = new HealthView(context, prober, readiness, this::failure, watchdog::isStalled);
  }

  /** Looks for stalls and slowness on this member. A step of the control loop. */
  void observe() {
    stalls.onRound();
    slowDisk.onRound();
    slowNetwork.onRound();
    node.fitness().setHandicap(handicap());
  }

  private Optional<LeaderFitness.Cause> handicap() {
    if (slowNetwork.isUnfitToLead()) {
      return Optional.of(LeaderFitness.Cause.NETWORK);
    }
    return space.isFull() ? Optional.of(LeaderFitness.Cause.SPACE) : Optional.empty();
  }

  /** Restarts stalled replication, or transfers leadership. A step of the control loop. */
  void checkReplication() {
    watchdog.check();
  }

  /** A step of the control loop. */
  void updateReadiness() {
    readiness.onRound();
  }

  /** Notifies the health listeners. The last step of the control loop. */
  void publish() {
    view.onChange();
  }

  /** The leader or the member table has changed. Any thread. */
  void updateReadinessSoon() {
    context.timing().retries().soon(readiness::onChange);
  }

  /** See {@link Resignation#check}. */
  void resignIfUnfit() {
    resignation.check();
  }

  boolean isIdle() {
    return view.isIdle() && !slowNetwork.isSuspected();
  }

  /** The peer calls that this service handles. */
  List<Route<?, ?>> routes() {
    return List.of(
        new Route<>(
            PeerCall.HEALTH,
            (none, from) ->
                isLeading()
                    ? view.within(from.timeout())
                    : CompletableFuture.failedFuture(new NotLeaderSignal())),
        new Route<>(
            PeerCall.RELAYED_HEALTH,
            (none, from) ->
                isLeading()
                    ? CompletableFuture.completedFuture(view.local())
                    : view.queryLeader()));
  }

  private boolean isLeading() {
    return context.leadership().view().isLeading();
  }

  /** The raised alarms with their texts. */
  Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = new EnumMap<>(Alarm.class);
    slowDisk.alarm().ifPresent(text -> alarms.put(Alarm.SLOW_DISK, text));
    slowNetwork.alarm().ifPresent(text -> alarms.put(Alarm.SLOW_NETWORK, text));
    return alarms;
  }

  /** A member that replaces an obsolete directory must not appear as removed. */
  private @Nullable StoreException failure() {
    return context.lifecycle().isActive() ? null : context.lifecycle().availability().rejection();
  }

  /**
   * The highest index that another member has applied. One with a different history can report any
   * index, so only the leader's counts beyond this member's commit index.
   */
  private long appliedElsewhere() {
    MemberId leading = context.leadership().view().leader();
    long committed = node.committedIndex();
    return context.members().others().stream()
        .mapToLong(id -> {
          long applied = peers.get(id).report().map(MemberReport::appliedIndex).orElse(0L);
          return id.equals(leading) ? applied : Math.min(applied, committed);
        })
        .max()
        .orElse(0);
  }

  MemberState state() {
    return readiness.state();
  }

  StallDetector stalls() {
    return stalls;
  }

  HealthView view() {
    return view;
  }
}
