package io.replistore.raft.internal.control.membership.plan;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.AutopilotStatus.Action;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberChange.AddLearner;
import io.replistore.core.internal.store.members.MemberChange.Bootstrap;
import io.replistore.core.internal.store.members.MemberChange.Demote;
import io.replistore.core.internal.store.members.MemberChange.Forget;
import io.replistore.core.internal.store.members.MemberChange.Hold;
import io.replistore.core.internal.store.members.MemberChange.Move;
import io.replistore.core.internal.store.members.MemberChange.Promote;
import io.replistore.core.internal.store.members.MemberChange.Relocate;
import io.replistore.core.internal.store.members.MemberChange.Remove;
import io.replistore.core.internal.store.members.MemberChange.Renew;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.PeerTable;
import io.replistore.raft.internal.common.peers.Presence;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.control.loop.ControlLoop;
import io.replistore.raft.internal.control.membership.autopilot.AutopilotAction;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObserver;
import io.replistore.raft.internal.control.membership.autopilot.ScaleDown;
import io.replistore.raft.internal.control.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.control.membership.autopilot.VoterPlanner;
import io.replistore.raft.internal.control.membership.change.MembershipLeader;
import io.replistore.raft.internal.control.membership.plan.MembershipPlanner.Rule;
import io.replistore.raft.internal.control.membership.plan.MembershipPlanner.Situation;
import io.replistore.raft.internal.control.membership.plan.MembershipPlanner.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The only class that starts membership changes by itself. While this member is the leader, it asks
 * the {@link MembershipPlanner} in each round, and executes one step at a time like a manual
 * change. Runs on the {@link ControlLoop}, unless noted otherwise.
 */
public final class MembershipController {
  private static final Log log = Slf4jLog.of(MembershipController.class);

  /** How many instances that want to join the leader tries to reach in each round. */
  private static final int SEARCHES_MAX = 8;

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final ControlLoop loop;
  private final Prober prober;
  private final KnownPeers known;
  private final MembershipLeader leader;
  private final ReplicationControl replication;
  private final ConfiguredPeers configured;
  private final ClusterObserver observer;
  private final Duration pause;

  /** The oldest failure first. */
  private final List<MemberChange> failed = new ArrayList<>();

  private boolean isChanging;
  private String loggedReason = "";
  private volatile AutopilotProgress status = AutopilotProgress.of(0);

  public MembershipController(
      MemberContext context,
      ControlLoop loop,
      Prober prober,
      MembershipLeader leader,
      ReplicationControl replication,
      ConfiguredPeers configured,
      SettingsReporter self) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.loop = loop;
    this.prober = prober;
    this.known = prober.known();
    this.leader = leader;
    this.replication = replication;
    this.configured = configured;
    observer = new ClusterObserver(context, prober, replication, self);
    pause = ClusterObservation.pause(config.autopilotGracePeriod());
  }

  /**
   * Handles an instance's announcement. Any thread.
   *
   * @return whether it is a member; fails with {@link NotLeaderSignal} if this member is not the
   *     leader
   */
  public CompletableFuture<Boolean> onSettings(MemberSettings reported) {
    MemberTable table = members.table();
    if (!context.leadership().view().isLeading() || table.isEmpty()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    Optional<MemberSettings> before = known.get(reported.member()).settings();
    known.onAnnouncement(reported);
    boolean isMember = table.get(reported.member()).isPresent();
    // An instance that cannot be admitted repeats its announcement in each of its rounds.
    boolean isNews = !known.get(reported.member()).settings().equals(before);
    if ((isNews && !isMember) || transfersVote(reported)) {
      loop.wake();
    }
    return CompletableFuture.completedFuture(isMember);
  }

  private boolean transfersVote(MemberSettings reported) {
    return reported.neverVotes()
        && members.voters().contains(reported.member())
        && new ScaleDown(members.all().stream().map(Member::id).toList(), reported.voters())
            .stops(reported.member());
  }

  public void onRound() {
    LeaderTracker.View view = context.leadership().view();
    if (!view.isLeading()) {
      return;
    }
    if (view.term() != status.term()) {
      status = AutopilotProgress.of(view.term());
      observer.begin();
      failed.clear();
      isChanging = false;
      loggedReason = "";
    }
    observer.onRound();
    leader.dropSettledAssumptions();
    PeerTable peers = known.table();
    ConfiguredPeers.Growth growth = configured.growth();
    searchForCandidates(peers, growth);
    List<Step> due = MembershipPlanner.due(situation(peers, growth));
    if (!isChanging) {
      failed.retainAll(due.stream().map(Step::change).toList());
      MembershipPlanner.next(due, failed).ifPresent(this::begin);
    }
  }

  /** An instance is only added at an address where the leader has reached it. */
  private void searchForCandidates(PeerTable peers, ConfiguredPeers.Growth growth) {
    if (config.voters().isPresent()) {
      observer.candidates(peers).stream()
          .filter(one -> !ClusterObserver.isAdmissible(one, peers))
          .limit(SEARCHES_MAX)
          .forEach(one -> prober.search(one.member(), one.address(), found -> onFound(one, found)));
    }
    growth
        .missing()
        .forEach((id, address) -> {
          if (config.voters().isEmpty() || peers.get(id).settings().isEmpty()) {
            prober.search(id, address, found -> loop.wake());
          }
        });
  }

  private void onFound(MemberSettings newcomer, Presence found) {
    if (found.isReachable()) {
      loop.followUp();
    } else {
      log.warn(
          "a joining instance is unreachable at its configured address store={} member={} other={} address={}",
          members.cluster(),
          members.self(),
          newcomer.member(),
          newcomer.address());
    }
  }

  private Situation situation(PeerTable peers, ConfiguredPeers.Growth growth) {
    MemberTable table = members.table();
    List<MemberId> all = table.members().stream().map(MemberEntry::id).toList();
    // Replication that has just begun counts as responding, even to an incarnation that never was.
    Set<MemberId> replicating =
        all.stream()
            .filter(id -> !leader.isAssumed(id))
            .filter(id -> id.equals(members.self()) || replication.isResponding(id))
            .collect(Collectors.toSet());
    return new Situation(
        table,
        peers,
        known.own(),
        config.voters(),
        replicating,
        members.addresses().moved(all),
        growth,
        consultAutopilot(peers));
  }

  private AutopilotAction consultAutopilot(PeerTable peers) {
    status = status.at(observer.time(), status.reason());
    if (status.running().isPresent()) {
      return AutopilotAction.rest(status.reason());
    }
    if (config.voters().isEmpty()) {
      status =
          status.at(
              observer.time(),
              "autopilot is off because the leader is configured without voters; membership changes are manual");
      return AutopilotAction.rest(status.reason());
    }
    AutopilotAction next =
        VoterPlanner.next(
            observer.observation(peers, config.voters().getAsInt(), recentFailure(peers)));
    String reason = next.reason() + observer.excluded(peers).map(more -> "; " + more).orElse("");
    status = status.at(observer.time(), reason);
    if (!reason.equals(loggedReason)
        && status.time().minus(status.reasonSince()).compareTo(pause) >= 0) {
      loggedReason = reason;
      log.info(
          "autopilot is idle store={} member={} because={}",
          members.cluster(),
          members.self(),
          reason);
    }
    return next;
  }

  /** The autopilot retries a failed step after a pause, unless a closing voter is waiting. */
  private Optional<String> recentFailure(PeerTable peers) {
    boolean isRecent =
        status.steps().sinceLast().filter(since -> since.compareTo(pause) < 0).isPresent();
    return status
        .history()
        .failure()
        .filter(any -> isRecent && !isClosingVoterWaiting(peers))
        .map(failure -> "the last step failed: " + failure);
  }

  private boolean isClosingVoterWaiting(PeerTable peers) {
    return members.voters().stream()
        .filter(this::isDependable)
        .flatMap(id -> peers.get(id).settings().stream())
        .anyMatch(this::transfersVote);
  }

  /** Whether a quorum can rely on a member. */
  private boolean isDependable(MemberId id) {
    return id.equals(members.self())
        || (known.isServing(id) && !known.get(id).isIn(MemberState.STALLED));
  }

  private void begin(Step step) {
    MemberChange change = step.change();
    isChanging = true;
    if (step.rule() == Rule.AUTOPILOT) {
      Action action = actionOf(change);
      status = status.running(new AutopilotStatus.Step(action, change.member()));
      log.info(
          "autopilot is changing membership store={} member={} step={} other={} because={}",
          members.cluster(),
          members.self(),
          action,
          change.member(),
          step.reason());
    } else if (!failed.contains(change)) {
      log.info(
          "leader is changing membership store={} member={} step={} other={} because={}",
          members.cluster(),
          members.self(),
          step.rule(),
          change.member(),
          step.reason());
    }
    long term = status.term();
    Retries.begin(
        () -> change instanceof AddLearner add ? leader.admit(add) : leader.change(change),
        (table, error) ->
            loop.execute(() -> end(step, term, error == null ? null : Futures.cause(error))));
  }

  private static Action actionOf(MemberChange change) {
    return switch (change) {
      case AddLearner _ -> Action.ADD_LEARNER;
      case Promote _ -> Action.PROMOTE;
      case Demote _ -> Action.DEMOTE;
      case Forget _ -> Action.FORGET;
      case Bootstrap _, Renew _, Remove _, Hold _, Move _, Relocate _ ->
          throw new IllegalStateException("autopilot does not plan this change: " + change);
    };
  }

  private void end(Step step, long term, @Nullable Throwable error) {
    if (term != status.term()) {
      return;
    }
    isChanging = false;
    MemberChange change = step.change();
    boolean hasFailedBefore = failed.remove(change);
    if (error == null) {
      loop.followUp(); // The next step may be due. A failed one waits for a periodic round.
    } else {
      failed.add(change);
    }
    // After an unknown outcome the change continues, or the next leader decides again.
    Optional<String> rejection =
        Optional.ofNullable(error)
            .filter(cause ->
                !(cause instanceof IndeterminateException || cause instanceof NotLeaderSignal))
            .map(StoreException::describe);
    if (step.rule() == Rule.AUTOPILOT) {
      status = status.ended(error == null, rejection);
      if (rejection.isPresent() && change instanceof AddLearner) {
        known.dropAnnouncement(change.member());
      }
    } else if (rejection.isPresent()
        && !hasFailedBefore
        && !(error instanceof LearnerNotReadyException)) {
      log.info(
          "membership change was rejected and will be retried store={} member={} other={} reason={}",
          members.cluster(),
          members.self(),
          change.member(),
          rejection.get());
    }
  }

  /** The autopilot status; empty if this member is not the leader. Any thread. */
  public Optional<AutopilotStatus> autopilotStatus() {
    LeaderTracker.View view = context.leadership().view();
    if (!view.isLeading()) {
      return Optional.empty();
    }
    AutopilotProgress last = status;
    AutopilotProgress now = last.term() == view.term() ? last : AutopilotProgress.of(view.term());
    MemberTable table = members.table();
    List<MemberId> voters = members.voters();
    int dependable = (int) voters.stream().filter(this::isDependable).count();
    return Optional.of(
        new AutopilotStatus(
            members.all(),
            config.voters(),
            Math.max(0, dependable - (voters.size() / 2 + 1)),
            known.table().newcomers(table).stream().map(MemberSettings::member).toList(),
            table.pausedBy(),
            now.running(),
            now.reason(),
            now.steps()));
  }
}
