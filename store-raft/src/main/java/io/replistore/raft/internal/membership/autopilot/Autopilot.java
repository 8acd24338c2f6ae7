package io.replistore.raft.internal.membership.autopilot;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.Arrangement.Action;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberTable;
import io.replistore.core.util.Futures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.context.ReplicationControl;
import io.replistore.raft.internal.context.Retries;
import io.replistore.raft.internal.membership.change.MembershipLeader;
import io.replistore.raft.internal.membership.health.MemberReports;
import io.replistore.raft.internal.wire.MemberSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the autopilot while this member is the leader: consults the {@link VoterPlanner} after each
 * polling round, and executes its steps like manual membership changes.
 */
public final class Autopilot {
  private static final Logger log = LoggerFactory.getLogger(Autopilot.class);

  private final RaftStoreConfig config;
  private final Members members;
  private final LeaderTracker leadership;
  private final MembershipLeader leader;
  private final ClusterObserver observer;
  private final Duration pause;
  private volatile Runnable pollNow = () -> {};

  // All guarded by this. Times are those of the survey.
  private long term;
  private @Nullable Running running;
  private String reason = "";
  private Duration reasonSince = Duration.ZERO;
  private String loggedReason = "";
  private @Nullable String failure;
  private Duration failedAt = Duration.ZERO;
  private @Nullable Duration endedAt;
  private long done;
  private long failed;

  /** A step as a membership change, with the term in which it was decided. */
  private record Running(Action action, MemberChange change, long term, String reason) {}

  public Autopilot(
      MemberContext context,
      MembershipLeader leader,
      MemberReports reports,
      ReplicationControl replication,
      SettingsReporter self) {
    this.config = context.config();
    this.members = context.members();
    this.leadership = context.leadership();
    this.leader = leader;
    this.observer = new ClusterObserver(context, reports, replication, self);
    this.pause = ClusterObservation.pause(config.patience());
  }

  /** Sets how to start an extra polling round, for a voter that cannot wait for the next one. */
  public void pollWith(Runnable extraRound) {
    pollNow = extraRound;
  }

  /**
   * Handles an instance's announcement.
   *
   * @return whether it is a member; fails with {@link NotLeaderSignal} if this member is not the
   *     leader
   */
  public CompletableFuture<Boolean> onSettings(MemberSettings reported) {
    MemberTable table = members.table();
    if (!leadership.view().isLeading() || table.isEmpty()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    observer.settings().put(reported, table);
    if (transfersVote(reported)) {
      pollNow.run();
    }
    return CompletableFuture.completedFuture(table.get(reported.member()).isPresent());
  }

  private boolean transfersVote(MemberSettings reported) {
    return reported.neverVotes()
        && members.voters().contains(reported.member())
        && new ScaleDown(members.all().stream().map(Member::id).toList(), reported.voters())
            .stops(reported.member());
  }

  /** The address announced by an instance that wants to join; empty if it has not announced one. */
  public Optional<String> waitingAt(MemberId id) {
    return observer.settings().newcomers(members.table()).stream()
        .filter(one -> one.member().equals(id))
        .map(MemberSettings::address)
        .findFirst();
  }

  /** Called after each polling round. */
  public void onRound() {
    Running next = decide();
    if (next != null) {
      Retries.begin(() -> make(next), (table, error) -> end(next, error));
    }
  }

  private synchronized @Nullable Running decide() {
    LeaderTracker.View view = leadership.view();
    if (!view.isLeading()) {
      term = 0;
      observer.settings().clear();
      return null;
    }
    if (view.term() != term) {
      begin(view.term());
    }
    observer.onRound();
    if (config.voters().isEmpty()) {
      reason =
          "autopilot is off because the leader is configured without voters; membership changes are manual";
    } else if (running == null) {
      AutopilotAction next =
          VoterPlanner.next(observer.observation(config.voters().getAsInt(), recentFailure()));
      explain(observer.excluded().map(more -> next.reason() + "; " + more).orElse(next.reason()));
      running = begun(next);
      return running;
    }
    return null;
  }

  private void begin(long newTerm) {
    term = newTerm;
    observer.begin();
    running = null;
    reason = "";
    loggedReason = "";
    failure = null;
    endedAt = null;
    done = 0;
    failed = 0;
  }

  /** A failed step is retried after a pause, unless a closing voter is waiting. */
  private Optional<String> recentFailure() {
    return failure != null
            && observer.time().minus(failedAt).compareTo(pause) < 0
            && observer.dependable().stream()
                .flatMap(id -> observer.settings().of(id).stream())
                .noneMatch(this::transfersVote)
        ? Optional.of("the last step failed: " + failure)
        : Optional.empty();
  }

  /** Logs why no step is taken, once the reason has persisted for a while. */
  private void explain(String now) {
    if (!now.equals(reason)) {
      reason = now;
      reasonSince = observer.time();
    } else if (!now.equals(loggedReason)
        && observer.time().minus(reasonSince).compareTo(pause) >= 0) {
      loggedReason = now;
      log.info(
          "autopilot is idle store={} member={} because={}",
          members.cluster(),
          members.self(),
          now);
    }
  }

  private @Nullable Running begun(AutopilotAction step) {
    if (step instanceof AutopilotAction.Promote promote) {
      return begun(Action.PROMOTE, new MemberChange.Promote(promote.member()), step);
    } else if (step instanceof AutopilotAction.Demote demote) {
      return begun(Action.DEMOTE, new MemberChange.Demote(demote.member()), step);
    } else if (step instanceof AutopilotAction.Forget forget) {
      return begun(Action.FORGET, new MemberChange.Forget(forget.member()), step);
    } else if (step instanceof AutopilotAction.Admit in) {
      return begun(Action.TAKE_IN, new MemberChange.AddLearner(in.member(), in.address()), step);
    }
    return null;
  }

  private Running begun(Action action, MemberChange change, AutopilotAction step) {
    return new Running(action, change, term, step.reason());
  }

  private CompletableFuture<MemberTable> make(Running step) {
    log.info(
        "autopilot is changing membership store={} member={} step={} other={} because={}",
        members.cluster(),
        members.self(),
        step.action(),
        step.change().member(),
        step.reason());
    return step.change() instanceof MemberChange.AddLearner add
        ? leader.admit(add)
        : leader.change(step.change());
  }

  private synchronized void end(Running step, @Nullable Throwable error) {
    if (step.term() != term) {
      return;
    }
    running = null;
    endedAt = observer.time();
    if (error == null) {
      done++;
      return;
    }
    Throwable cause = Futures.cause(error);
    if (cause instanceof IndeterminateException || cause instanceof NotLeaderSignal) {
      return; // the change continues, or the next leader decides again
    }
    failed++;
    failure = StoreException.describe(cause);
    failedAt = observer.time();
    if (step.action() == Action.TAKE_IN) {
      // It will announce itself again, and then be last in the queue.
      observer.settings().remove(step.change().member());
    }
  }

  /** The autopilot status; empty if this member is not the leader. */
  public synchronized Optional<Arrangement> arrangement() {
    if (!leadership.view().isLeading()) {
      return Optional.empty();
    }
    MemberTable table = members.table();
    List<Member> voters = members.all().stream().filter(Member::voter).toList();
    Set<MemberId> responding = observer.dependable();
    int alive = (int) voters.stream().filter(member -> responding.contains(member.id())).count();
    return Optional.of(
        new Arrangement(
            members.all(),
            config.voters(),
            Math.max(0, alive - (voters.size() / 2 + 1)),
            observer.settings().newcomers(table).stream().map(MemberSettings::member).toList(),
            table.heldBy(),
            Optional.ofNullable(running)
                .map(step -> new Arrangement.Step(step.action(), step.change().member())),
            reason,
            new Arrangement.Steps(
                done, failed, Optional.ofNullable(endedAt).map(observer.time()::minus))));
  }
}
