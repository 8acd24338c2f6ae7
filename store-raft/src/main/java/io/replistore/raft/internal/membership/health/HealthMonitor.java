package io.replistore.raft.internal.membership.health;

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
import io.replistore.core.health.MemberState;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls other members for their status. The leader polls all members. Every other member polls the
 * leader, and so also learns when it was removed. A member that knows no leader polls all others,
 * to find out why there is none.
 */
public final class HealthMonitor {
  /** A member that has applied all but this many entries still counts as healthy. */
  static final long LAG_MAX = 1_000;

  private static final Duration INTERVAL_MIN = Duration.ofMillis(100);
  private static final Duration INTERVAL_MAX = Duration.ofSeconds(2);

  /** The factor by which the polling interval grows while the cluster is idle. */
  private static final int IDLE_INTERVALS = 4;

  private final Members members;
  private final LeaderTracker leadership;
  private final MemberReports reports;
  private final MemberClock timing;
  private final Duration interval;
  private final Supplier<@Nullable StoreException> failure;
  private final Supplier<MemberState> ownState;
  private final Predicate<MemberId> isStalled;
  private final Supplier<Set<MemberId>> withoutData;
  private final Runnable onRound;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isPolling = new AtomicBoolean();
  private volatile Runnable companion = () -> {};
  private volatile boolean closed;

  /**
   * Creates the monitor.
   *
   * @param failure why this member has failed, if it has
   * @param isStalled whether a member responds, but the replication to it makes no progress
   * @param withoutData the voting members that respond, but have lost their data
   * @param onRound is called after each round, on one thread at a time
   */
  public HealthMonitor(
      MemberContext context,
      MemberReports reports,
      Supplier<@Nullable StoreException> failure,
      Supplier<MemberState> ownState,
      Predicate<MemberId> isStalled,
      Supplier<Set<MemberId>> withoutData,
      Runnable onRound) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.timing = context.timing();
    this.interval = intervalFor(context.config().electionTimeout());
    this.reports = reports;
    this.failure = failure;
    this.ownState = ownState;
    this.isStalled = isStalled;
    this.withoutData = withoutData;
    this.onRound = onRound;
  }

  private static Duration intervalFor(Duration electionTimeout) {
    return Collections.min(
        List.of(INTERVAL_MAX, Collections.max(List.of(INTERVAL_MIN, electionTimeout))));
  }

  /**
   * Runs {@code task} on the thread that has begun a periodic round, which saves it a timer. It may
   * block without delaying the rounds, and is then called again on another thread.
   */
  public void withEachRound(Runnable task) {
    companion = task;
  }

  /** Polls now, and periodically from then on. */
  public void start() {
    tick();
  }

  private void next() {
    Duration delay = interval;
    try {
      delay = isIdle() ? interval.multipliedBy(IDLE_INTERVALS) : interval;
    } finally {
      timing.ticker().schedule(delay, this::tick);
    }
  }

  /** Whether all polled members are healthy and have no lag. */
  private boolean isIdle() {
    ClusterHealth known = health();
    return ownState.get() == MemberState.SERVING
        && known.members().stream()
            .allMatch(member -> member.condition() == Condition.HEALTHY && member.lag() == 0);
  }

  public void close() {
    closed = true;
  }

  /** Calls {@code listener} after each round. */
  Runnable addListener(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Starts an extra round, unless one is running. */
  public void pollNow() {
    timing.retries().soon(() -> round(() -> {}));
  }

  private void tick() {
    if (!closed) {
      timing
          .retries()
          .soon(
              () -> {
                round(this::next);
                companion.run();
              });
    }
  }

  private void round(Runnable then) {
    if (closed) {
      return;
    }
    if (!isPolling.compareAndSet(false, true)) {
      then.run();
      return;
    }
    Runnable end =
        () -> {
          isPolling.set(false);
          then.run();
        };
    CompletableFuture<Void> requested;
    try {
      reports.keepOnly(Set.copyOf(members.others()));
      requested = query(toQuery());
    } catch (RuntimeException | Error e) {
      // For example when briefly out of memory. Nothing else would restart the polling.
      end.run();
      throw e;
    }
    CompletableFuture<Void> unused = requested.thenRun(() -> afterRound(end));
  }

  /** Calls the listeners, and ends the round even if one of them throws. */
  private void afterRound(Runnable end) {
    try {
      onRound.run();
      listeners.forEach(Runnable::run);
    } finally {
      end.run();
    }
  }

  private List<MemberId> toQuery() {
    MemberId leader = leadership.view().leader();
    return leader != null && !leader.equals(members.self()) && members.contains(leader)
        ? List.of(leader)
        : members.contacts();
  }

  private CompletableFuture<Void> query(List<MemberId> ids) {
    return CompletableFuture.allOf(
        ids.stream()
            .map(id -> reports.query(id).handle((response, error) -> null))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Polls all members once more, and completes with what this member then knows. */
  CompletableFuture<ClusterHealth> queryAll() {
    return query(members.others()).thenApply(requested -> health(members.all()));
  }

  /** What this member knows about itself and about the members that it polls. */
  ClusterHealth health() {
    Set<MemberId> requested = Set.copyOf(toQuery());
    return health(
        members.all().stream()
            .filter(member -> requested.contains(member.id()) || member.id().equals(members.self()))
            .toList());
  }

  private ClusterHealth health(List<Member> known) {
    LeaderTracker.View view = leadership.view();
    StoreException cause = failure.get();
    Optional<MemberId> leader =
        cause == null ? Optional.ofNullable(view.leader()) : Optional.empty();
    List<MemberHealth> all = known.stream().map(this::health).toList();
    return new ClusterHealth(
        members.self(),
        leader,
        new Term(view.term()),
        leader.isPresent() ? Optional.empty() : Optional.of(absence(cause)),
        all);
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
    Set<MemberId> unreachable = new HashSet<>(withoutData.get());
    for (MemberId id : voters) {
      if (!id.equals(members.self()) && !canVote(reports.lastReport(id))) {
        unreachable.add(id);
      }
    }
    int quorum = voters.size() / 2 + 1;
    return voters.size() - unreachable.size() < quorum
        ? new LeaderAbsence.NoQuorum(unreachable, quorum)
        : new LeaderAbsence.Electing();
  }

  private static boolean canVote(Optional<MemberReports.LastReport> received) {
    return responds(received)
        && received
            .flatMap(MemberReports.LastReport::report)
            .flatMap(MemberReport::failure)
            .isEmpty();
  }

  private static boolean responds(Optional<MemberReports.LastReport> received) {
    return received.isPresent()
        && received.get().error() == null
        && received.get().response() != null;
  }

  private MemberHealth health(Member member) {
    if (member.id().equals(members.self())) {
      MemberReport own = reports.response(members.incarnation(member.id())).report();
      MemberState state = ownState.get();
      return new MemberHealth(
          member,
          state.condition(),
          lag(own),
          Optional.of(Duration.ZERO),
          connectionError(state),
          Optional.of(own));
    }
    Optional<MemberReports.LastReport> received = reports.lastReport(member.id());
    Optional<MemberReport> report = received.flatMap(MemberReports.LastReport::report);
    return new MemberHealth(
        member,
        condition(member.id(), received, report),
        report.map(this::lag).orElse(0L),
        report.map(r -> since(received.orElseThrow().respondedNanos())),
        received
            .map(MemberReports.LastReport::error)
            .or(() -> reports.state(member.id()).flatMap(HealthMonitor::connectionError)),
        report);
  }

  private static Optional<String> connectionError(MemberState state) {
    return state.condition() == Condition.UNREACHABLE
        ? Optional.of(state.description())
        : Optional.empty();
  }

  private Condition condition(
      MemberId id, Optional<MemberReports.LastReport> received, Optional<MemberReport> report) {
    if (!responds(received) || report.isEmpty()) {
      return Condition.UNREACHABLE;
    }
    if (report.get().failure().isPresent()) {
      return Condition.STOPPED;
    }
    if (isStalled.test(id)) {
      return Condition.STALLED;
    }
    // Catching up often ends before the next report, so the lag decides about that.
    Condition reported =
        reports
            .state(id)
            .filter(state -> state != MemberState.CATCHING_UP)
            .map(MemberState::condition)
            .orElse(Condition.HEALTHY);
    boolean isLagging = reported == Condition.HEALTHY && lag(report.get()) > LAG_MAX;
    return isLagging ? Condition.LAGGING : reported;
  }

  private long lag(MemberReport report) {
    return Math.max(0, reports.ownCommittedIndex() - report.appliedIndex());
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(Math.max(0, timing.ticker().nanos() - nanos));
  }
}
