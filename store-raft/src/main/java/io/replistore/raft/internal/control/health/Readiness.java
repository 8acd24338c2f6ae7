package io.replistore.raft.internal.control.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.health.Fact;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Peer;
import io.replistore.raft.internal.common.peers.Prober;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Observes the {@link Fact}s about this member. {@link MemberState} defines what they mean. */
public final class Readiness {
  private static final Log log = Slf4jLog.of(Readiness.class);

  /** The grace period is this many election timeouts: enough for a failover with split votes. */
  private static final int GRACE_ELECTION_TIMEOUTS = 10;

  private static final Duration GRACE_MIN = Duration.ofSeconds(3);

  /** After a start, how long to wait for voters that are not running. */
  private static final Duration START_WAIT = Duration.ofSeconds(30);

  /** The same where an ordered start is the less likely explanation. */
  private static final Duration OUTAGE_WAIT = Duration.ofMinutes(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** Evaluating the state is costly in a cold JVM, and without a leader it rarely changes. */
  private static final int POLLS_PER_CHECK_WITHOUT_LEADER = 25;

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final Prober prober;
  private final KnownPeers peers;
  private final Sources sources;
  private final Duration grace;
  private final ReplacementGate gate;
  private final long startNanos;

  @GuardedBy("this")
  private final ApplyProgress progress;

  @GuardedBy("this")
  private MemberState state = MemberState.NO_QUORUM;

  @GuardedBy("this")
  private boolean hasServed;

  @GuardedBy("this")
  private boolean hadLeader;

  @GuardedBy("this")
  private long leaderLostNanos;

  /** What the other parts of the member know. None of it blocks. */
  public interface Sources {
    /** Why this member has stopped, or null. */
    @Nullable StoreException failure();

    boolean isRepairing();

    /** Whether requests are rejected until this member has caught up. */
    boolean isSuspended();

    Set<Alarm> alarms();

    /** Adds the details of the raised alarms to the reason. */
    LocalHealth explained(LocalHealth health);

    long appliedIndex();

    /** Increases while an entry is being applied. */
    long applySteps();

    /** The highest index that another member has applied. */
    long appliedElsewhere();

    /** The last entry in this member's log, committed or not. */
    long lastIndex();

    /** Whether the Raft node should have stepped down that long ago, and so is blocked. */
    boolean leadsWithoutQuorumFor(Duration duration);

    /** Whether there is a leader that has not admitted this member yet. */
    boolean isWaiting();

    /** The voters that respond and have their data. */
    Set<MemberId> withData();

    /**
     * Whether a running voter rejects this member's certificate, cluster name or cluster ID, or is
     * too old.
     */
    boolean isRejected();

    /** Asks the leader. */
    CompletableFuture<AutopilotStatus> autopilotStatus();
  }

  public Readiness(MemberContext context, Prober prober, Sources sources) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.prober = prober;
    this.peers = prober.known();
    this.sources = sources;
    grace =
        Collections.max(
            List.of(GRACE_MIN, config.electionTimeout().multipliedBy(GRACE_ELECTION_TIMEOUTS)));
    gate = new ReplacementGate(context, sources::autopilotStatus);
    progress = new ApplyProgress(grace, sources::applySteps, sources::appliedElsewhere);
    startNanos = context.ticker().nanos();
    leaderLostNanos = startNanos;
  }

  /** To be called after each round of reports, so that time counts even if no probe asks. */
  public void onRound() {
    if (state() != MemberState.SERVING && context.leadership().isFollowing()) {
      gate.refresh();
    }
  }

  /** The leader or the members have changed: asks the leader now instead of in the next round. */
  public void onChange() {
    MemberId leader = context.leadership().view().leader();
    if (state() != MemberState.SERVING && leader != null && members.others().contains(leader)) {
      var _ = prober.poll(leader, prober.timeout()).thenRun(this::onRound);
    }
  }

  /** The current state. Does not block. */
  public MemberState state() {
    return observe(sources.appliedIndex(), sources.lastIndex());
  }

  public LocalHealth health() {
    MemberState now = state();
    return sources.explained(now.health(sources.alarms(), detail()));
  }

  private Optional<String> detail() {
    StoreException failure = sources.failure();
    if (failure != null) {
      return Optional.of(StoreException.describe(failure));
    }
    MemberId leader = context.leadership().view().leader();
    return leader == null ? context.leadership().reasonOfAbsence() : peers.get(leader).error();
  }

  private synchronized MemberState observe(long applied, long lastIndex) {
    long nanos = context.ticker().nanos();
    LeaderTracker.View view = context.leadership().view();
    MemberId leader = view.leader();
    boolean hasLeader = view.isLeading() || (leader != null && peers.get(leader).error().isEmpty());
    if (hadLeader && !hasLeader) {
      leaderLostNanos = nanos;
    }
    hadLeader = hasLeader;

    Set<Fact> facts = EnumSet.noneOf(Fact.class);
    add(facts, Fact.FAILED, sources.failure() != null);
    add(facts, Fact.REPLACING_DATA, sources.isRepairing());
    add(facts, Fact.BEHIND, sources.isSuspended());
    if (view.isLeading()) {
      progress.observeAsLeader(applied, lastIndex, nanos);
      addAsLeader(facts);
    } else if (leader != null && hasLeader) {
      // Only the current leader's report can show that a member has caught up.
      Optional<Long> committed =
          peers
              .get(leader)
              .report()
              .filter(
                  report -> report.role() == Role.LEADER && report.term().value() == view.term())
              .map(MemberReport::committedIndex);
      if (committed.isPresent() || progress.isCaughtUp()) {
        progress.observe(applied, Math.max(lastIndex, committed.orElse(0L)), nanos);
      }
      addAsFollower(facts, leader);
    } else {
      addWithoutLeader(facts, leader != null, Duration.ofNanos(nanos - leaderLostNanos));
    }
    enter(MemberState.of(facts));
    return state;
  }

  private static void add(Set<Fact> facts, Fact fact, boolean holds) {
    if (holds) {
      facts.add(fact);
    }
  }

  /** A member only leads once it has applied all entries of earlier terms. */
  @GuardedBy("this")
  private void addAsLeader(Set<Fact> facts) {
    facts.add(Fact.HAS_LEADER);
    add(facts, Fact.NO_PROGRESS, progress.isStalled() || sources.leadsWithoutQuorumFor(grace));
    add(facts, Fact.BEHIND, progress.isOverdue());
  }

  @GuardedBy("this")
  private void addAsFollower(Set<Fact> facts, MemberId leader) {
    Optional<MemberEntry> own = members.present();
    facts.add(Fact.HAS_LEADER);
    add(facts, Fact.NOT_ADMITTED, !members.isServing() || own.isEmpty());
    add(
        facts,
        Fact.NO_PROGRESS,
        progress.isStalled() || peers.get(leader).isIn(MemberState.STALLED));
    add(facts, Fact.BEHIND, !progress.isCaughtUp() || (!hasServed && gate.isUndecided()));
    add(facts, Fact.NEEDED_AS_VOTER, own.filter(this::isNeededAsVoter).isPresent());
    add(facts, Fact.VOTER_TO_REPLACE, !hasServed && gate.isClosed());
  }

  /**
   * Whether it gets a vote soon: its own one after it had lost its data, or that which makes the
   * number of voters odd. If the next member stopped before, the quorum might be lost.
   */
  private boolean isNeededAsVoter(MemberEntry own) {
    int voters = members.voters().size();
    if (own.voter() || voters >= config.voters().orElse(Integer.MAX_VALUE)) {
      return false;
    }
    boolean hasAutopilot = config.voters().isPresent() && !config.neverVotes();
    return own.returning() || (hasAutopilot && voters % 2 == 0);
  }

  @GuardedBy("this")
  private void addWithoutLeader(Set<Fact> facts, boolean knowsLeader, Duration lasting) {
    boolean wasServing = state == MemberState.SERVING || state == MemberState.FAILOVER;
    if (wasServing && lasting.compareTo(grace) < 0) {
      facts.add(Fact.JUST_LOST_LEADER);
    } else {
      progress.reset();
    }
    boolean isOutOfReach =
        knowsLeader || members.others().stream().anyMatch(id -> showsLeader(id, lasting));
    boolean isConnecting = isOutOfReach && isStarting() && !sources.isRejected();
    add(facts, Fact.NOT_ADMITTED, sources.isWaiting() || !members.isServing() || isConnecting);
    add(facts, Fact.HANDSHAKE_FAILS, sources.isRejected());
    add(facts, Fact.LEADER_OUT_OF_REACH, isOutOfReach);
    add(facts, Fact.QUORUM_RESPONDS, sources.withData().size() > members.voters().size() / 2);
    add(facts, Fact.VOTERS_NOT_STARTED, mayBlockStartOfVoters(lasting));
  }

  /** Early in a failover, another follower may not have noticed the loss of the leader yet. */
  private boolean showsLeader(MemberId other, Duration withoutLeader) {
    Peer peer = peers.get(other);
    return peer.report().filter(report -> report.role() == Role.LEADER).isPresent()
        || (withoutLeader.compareTo(grace) >= 0
            && peer.memberState().filter(MemberState::hasLeader).isPresent());
  }

  /** After a start, the connections to and from the leader take a moment, which is no fault. */
  @GuardedBy("this")
  private boolean isStarting() {
    return !hasServed && context.ticker().nanos() - startNanos < grace.toNanos();
  }

  /**
   * An orchestrator that starts members in order waits for this one before it starts the missing
   * voters. But voters that merely time out may be serving behind a partition, and then a member
   * that has served before must not attract their requests.
   */
  @GuardedBy("this")
  @SuppressWarnings("GuardedBy") // the stream ends before the lock is released
  private boolean mayBlockStartOfVoters(Duration withoutLeader) {
    List<MemberId> missing =
        members.voters().stream()
            .filter(id -> !id.equals(members.self()) && peers.get(id).report().isEmpty())
            .toList();
    boolean areDown = missing.stream().allMatch(this::seemsDown);
    if (missing.isEmpty() || config.neverVotes() || (hasServed && !areDown)) {
      return false;
    }
    return withoutLeader.compareTo(areDown && !hasServed ? START_WAIT : OUTAGE_WAIT) >= 0;
  }

  /** Behind a sidecar proxy, a partition looks the same as a voter that has not been started. */
  @GuardedBy("this")
  private boolean seemsDown(MemberId voter) {
    return context.calls().isNotRunning(voter)
        || (!hasServed && context.calls().closesConnections(voter));
  }

  @GuardedBy("this")
  private void enter(MemberState next) {
    if (hasServed && state.isReady() && !next.isReady() && next != MemberState.STOPPED) {
      log.warn(
          "member is not ready store={} member={} state={} reason={}",
          members.cluster(),
          members.self(),
          next,
          next.description());
    } else if (hasServed && !state.isReady() && next.isReady()) {
      log.info(
          "member is ready again store={} member={} state={}",
          members.cluster(),
          members.self(),
          next);
    }
    hasServed |= next == MemberState.SERVING;
    state = next;
  }

  /** Waits until this member is ready. Throws at once if it will never serve again. */
  public void await(Duration timeout, Supplier<LocalHealth> health) {
    Deadline deadline = context.timing().deadline(timeout);
    for (LocalHealth now = health.get(); !now.ready(); now = health.get()) {
      StoreException failure = sources.failure();
      if (failure != null) {
        throw failure;
      }
      if (deadline.isOver()) {
        throw new UnavailableException(now.reason());
      }
      sleepUntilNextCheck(deadline);
    }
  }

  private void sleepUntilNextCheck(Deadline deadline) {
    for (int i = 0; i < POLLS_PER_CHECK_WITHOUT_LEADER; i++) {
      MemberClock.sleep(POLL_INTERVAL);
      if (context.leadership().view().leader() != null
          || sources.failure() != null
          || deadline.isOver()) {
        return;
      }
    }
  }
}
