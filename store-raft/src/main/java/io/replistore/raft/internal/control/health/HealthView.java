package io.replistore.raft.internal.control.health;

import io.replistore.api.Term;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.HealthReasons;
import io.replistore.core.internal.common.health.HealthSnapshot;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Peer;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the cluster's health from the table of peers. */
public final class HealthView {
  /** A member that has applied all but this many entries still counts as healthy. */
  static final long LAG_MAX = 1_000;

  private final MemberContext context;
  private final Members members;
  private final LeaderTracker leadership;
  private final Prober prober;
  private final KnownPeers peers;
  private final Readiness readiness;
  private final Supplier<@Nullable StoreException> failure;
  private final Predicate<MemberId> isStalled;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /**
   * A view that follows the leader and the members.
   *
   * @param failure why this member has failed, if it has
   * @param isStalled whether a member responds, but the replication to it makes no progress
   */
  public HealthView(
      MemberContext context,
      Prober prober,
      Readiness readiness,
      Supplier<@Nullable StoreException> failure,
      Predicate<MemberId> isStalled) {
    this.context = context;
    this.members = context.members();
    this.leadership = context.leadership();
    this.prober = prober;
    this.peers = prober.known();
    this.readiness = readiness;
    this.failure = failure;
    this.isStalled = isStalled;
    leadership.addListener(view -> onChange());
    members.addListener(this::onChange);
  }

  /** Whether this member serves. */
  public Readiness readiness() {
    return readiness;
  }

  public HealthSnapshot snapshot() {
    return new HealthSnapshot(local(), readiness.state().isReady());
  }

  /** Calls {@code listener} whenever the health may have changed. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  /** To be called after each round of polls. */
  public void onChange() {
    listeners.forEach(Runnable::run);
  }

  /** Whether all polled members are healthy and have no lag. */
  public boolean isIdle() {
    return readiness.state() == MemberState.SERVING
        && local().members().stream()
            .allMatch(member -> member.condition() == Condition.HEALTHY && member.lag() == 0);
  }

  /** Asks the leader; if there is none or it does not respond, polls all members. Blocks. */
  public ClusterHealth now() {
    CompletableFuture<ClusterHealth> future =
        queryLeader(prober.timeout().multipliedBy(2)).exceptionallyCompose(error -> pollAll());
    try {
      return future.get(4 * prober.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return health(members.all());
    } catch (ExecutionException | TimeoutException e) {
      return health(members.all());
    }
  }

  /**
   * The leader's response to a member that waits for {@code timeout}. The last round may be from
   * before a member was replaced, so the leader polls again if there is time.
   */
  public CompletableFuture<ClusterHealth> within(Duration timeout) {
    return timeout.compareTo(prober.timeout()) > 0
        ? pollAll()
        : CompletableFuture.completedFuture(local());
  }

  private CompletableFuture<ClusterHealth> pollAll() {
    return prober
        .pollAll(members.others(), prober.timeout())
        .thenApply(polled -> health(members.all()));
  }

  /** The leader's view from its last round; fails unless this member follows one. */
  public CompletableFuture<ClusterHealth> queryLeader() {
    return queryLeader(prober.timeout());
  }

  private CompletableFuture<ClusterHealth> queryLeader(Duration timeout) {
    return context.callLeader(PeerCall.HEALTH, PeerCall.Empty.VALUE, timeout);
  }

  /** What this member knows about itself and about the members that it polls. */
  public ClusterHealth local() {
    Set<MemberId> polled = Set.copyOf(prober.regularTargets());
    return health(
        members.all().stream()
            .filter(member -> polled.contains(member.id()) || member.id().equals(members.self()))
            .toList());
  }

  private ClusterHealth health(List<Member> known) {
    LeaderTracker.View view = leadership.view();
    StoreException cause = failure.get();
    Optional<MemberId> leader =
        cause == null ? Optional.ofNullable(view.leader()) : Optional.empty();
    // Peers act on the leader's report, so that lists exactly the members of the table.
    List<Member> listed = leader.isPresent() && !view.isLeading() ? withSelf(known) : known;
    List<MemberHealth> all = listed.stream().map(this::health).toList();
    return new ClusterHealth(
        members.self(),
        leader,
        new Term(view.term()),
        leader.isPresent() ? Optional.empty() : Optional.of(absence(cause)),
        all);
  }

  /**
   * A new member follows the leader before it finds itself in the table. A report that omitted this
   * member would be healthy, although the member does not serve yet.
   */
  private List<Member> withSelf(List<Member> known) {
    if (known.stream().anyMatch(member -> member.id().equals(members.self()))) {
      return known;
    }
    Member self = new Member(members.self(), members.selfAddress(), /* voter= */ false);
    return Stream.concat(known.stream(), Stream.of(self))
        .sorted(Comparator.comparing(Member::id))
        .toList();
  }

  private LeaderAbsence absence(@Nullable StoreException cause) {
    if (cause instanceof MemberRemovedException) {
      return new LeaderAbsence.Removed();
    }
    if (cause != null) {
      return new LeaderAbsence.Stopped();
    }
    if (!members.isAdded()) {
      return new LeaderAbsence.NotAdded();
    }
    List<MemberId> voters = members.voters();
    Set<MemberId> unreachable = new HashSet<>(peers.withoutData());
    for (MemberId id : voters) {
      if (!id.equals(members.self()) && !peers.get(id).isRunning()) {
        unreachable.add(id);
      }
    }
    int quorum = voters.size() / 2 + 1;
    return voters.size() - unreachable.size() < quorum
        ? new LeaderAbsence.NoQuorum(unreachable, quorum)
        : new LeaderAbsence.Electing();
  }

  private MemberHealth health(Member member) {
    if (member.id().equals(members.self())) {
      MemberReport own = prober.self().report();
      MemberState state = readiness.state();
      return new MemberHealth(
          member,
          state.condition(),
          lag(own),
          Optional.of(Duration.ZERO),
          connectionError(state),
          Optional.of(own));
    }
    Peer peer = peers.get(member.id());
    Optional<MemberReport> report = peer.lastReport();
    return new MemberHealth(
        member,
        condition(member, peer),
        report.map(this::lag).orElse(0L),
        report.map(any -> since(peer.reportedNanos())),
        pollError(peer).or(() -> peer.memberState().flatMap(HealthView::connectionError)),
        report);
  }

  /** The last contact with a member in a crash loop is always recent. */
  private static Optional<String> pollError(Peer peer) {
    String remark = peer.keepsFailingFor(HealthReasons.RESTART_MAX) ? HealthReasons.CRASH_LOOP : "";
    return peer.error().map(error -> error + remark);
  }

  private static Optional<String> connectionError(MemberState state) {
    return state.condition() == Condition.UNREACHABLE
        ? Optional.of(state.description())
        : Optional.empty();
  }

  private Condition condition(Member member, Peer peer) {
    Optional<MemberReport> report = peer.report();
    if (report.isEmpty()) {
      return Condition.UNREACHABLE;
    }
    if (report.get().failure().isPresent()) {
      return Condition.STOPPED;
    }
    if (isStalled.test(member.id())) {
      return Condition.STALLED;
    }
    // Catching up often ends before the next report, so the lag decides about that.
    Condition reported =
        peer.memberState()
            .filter(state -> state != MemberState.CATCHING_UP)
            .map(MemberState::condition)
            .orElse(Condition.HEALTHY);
    return reported == Condition.HEALTHY && isBehind(member, peer, report.get())
        ? Condition.LAGGING
        : reported;
  }

  /** A small lag proves nothing by itself, because the whole log may be shorter than the limit. */
  private boolean isBehind(Member member, Peer peer, MemberReport report) {
    long lag = lag(report);
    boolean isEmpty = peers.hasLostItsData(member.id()) || (report.appliedIndex() == 0 && lag > 0);
    // Only a learner that has caught up with a leader reports whether it is needed as a voter.
    boolean mayAwaitVote =
        !member.voter()
            && leadership.view().leader() != null
            && peer.memberState()
                .filter(state -> !state.isReady() && state != MemberState.REPLACING_VOTER)
                .isPresent();
    return lag > LAG_MAX || isEmpty || mayAwaitVote;
  }

  private long lag(MemberReport report) {
    return Math.max(0, prober.self().committedIndex() - report.appliedIndex());
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(Math.max(0, context.ticker().nanos() - nanos));
  }
}
