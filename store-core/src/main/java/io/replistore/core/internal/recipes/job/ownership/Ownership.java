package io.replistore.core.internal.recipes.job.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.coordination.SessionRecipes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What this instance owns of one election or group, for the life of the application. It joins anew
 * after each stop and each {@link Standby}. Thread-safe.
 */
public final class Ownership {

  private final JobScope scope;
  private final JobHost host;
  private final JobRegistry registry;
  private final Standby standby;
  private final RecordWait recordWait;
  private final OtherOwners others;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
  private final List<HoldListener> listeners = new CopyOnWriteArrayList<>();

  /** Those that have not left yet. Earlier ones may still have runs. */
  private final List<Joined> open = new CopyOnWriteArrayList<>();

  @GuardedBy("this")
  private boolean isJoined;

  /** The calls for whose duration alone this instance has joined. */
  @GuardedBy("this")
  private int visits;

  private volatile @Nullable Joined latest;
  private volatile boolean isPermanent;
  private volatile boolean isPaused;
  private volatile boolean isSuspended;
  private volatile boolean hasSchedules;
  private volatile @Nullable Long restartNanos;

  Ownership(JobScope scope, JobHost host, JobRegistry registry) {
    this.scope = scope;
    this.host = host;
    this.registry = registry;
    this.recordWait = new RecordWait(scope, host);
    this.standby = new Standby(this, host);
    this.others = new OtherOwners(host::nanos);
    subscriptions.add(host.onClose(recordWait::close));
  }

  public JobScope scope() {
    return scope;
  }

  public JobHost host() {
    return host;
  }

  public OtherOwners others() {
    return others;
  }

  /** Whether this instance has joined for good, or will at the start. */
  public boolean isPermanent() {
    return isPermanent;
  }

  /** Joins at the start, or now if that is over. Does not block. */
  public void join() {
    if (!isPermanent) {
      isPermanent = true;
      registry.onJoined(this);
    }
    if (registry.isRunning()) {
      enter(0);
    }
  }

  private synchronized void enter(int newVisits) {
    visits += newVisits;
    if (registry.isStopped() || isSuspended) {
      return;
    }
    Joined joined = isJoined ? Objects.requireNonNull(latest) : create();
    if (isPermanent && registry.isRunning()) {
      joined.publishEvents();
    }
    if (!isJoined) {
      start(joined);
    }
  }

  private Joined create() {
    SessionRecipes recipes = host.recipes();
    return switch (scope.kind()) {
      case LEADER -> new JoinedElection(this, recipes.election(scope.name()));
      case PARTITIONS -> new JoinedGroup(this, recipes.partitions(scope.name(), scope.count()));
    };
  }

  @GuardedBy("this")
  private void start(Joined joined) {
    // Before joining: a listener may be called, and ask for the guard, before that returns.
    latest = joined;
    isJoined = true;
    open.add(joined);
    var _ = joined.left().whenComplete((none, e) -> open.remove(joined));
    try {
      joined.join();
    } catch (RuntimeException e) {
      isJoined = false;
      joined.leave();
      throw e;
    }
  }

  /** Leaves if it has joined, and {@code isDue}, which runs under the lock. */
  private boolean leaveIf(BooleanSupplier isDue) {
    Joined joined;
    synchronized (this) {
      if (!isDue.getAsBoolean() || !isJoined) {
        return false;
      }
      isJoined = false;
      joined = Objects.requireNonNull(latest);
    }
    joined.leave();
    return true;
  }

  /**
   * Starts no new runs. The result completes when this instance has left; at once for one of its
   * runs or listeners, which would wait for itself.
   */
  CompletableFuture<Void> leave() {
    leaveIf(() -> true);
    boolean isInside = isInsideRun() || open.stream().anyMatch(Joined::isInsideListener);
    return isInside ? CompletableFuture.completedFuture(null) : left();
  }

  /** Completes when the present candidacies or participations have ended. */
  public CompletableFuture<Void> left() {
    return CompletableFuture.allOf(
        open.stream().map(Joined::left).toArray(CompletableFuture<?>[]::new));
  }

  /** Whether this thread is in one of its runs. */
  public boolean isInsideRun() {
    return FencedRun.current(this).isPresent();
  }

  /** Detaches it from a host that continues with other jobs. Call it when it has left for good. */
  public void close() {
    host.post(() -> {
      standby.close();
      recordWait.close();
      subscriptions.forEach(Subscription::close);
    });
  }

  void interruptRuns() {
    open.forEach(joined -> joined.runs.interruptAll());
  }

  /** Interrupts the runs, and stops waiting for those that ignore that. */
  public void evictRuns(String reason) {
    open.forEach(joined -> joined.runs.evictAll(reason));
  }

  /** Whether a run is open that has neither timed out nor been interrupted. */
  boolean hasSoundRuns() {
    return isLatest(joined -> joined.runs.hasSound());
  }

  /** Whether no scheduled run should start, because this instance is about to leave. */
  public boolean isPaused() {
    return isPaused;
  }

  void setPaused(boolean paused) {
    isPaused = paused;
    onChange();
  }

  /** Leaves until {@link #resume}. Returns whether it had joined. */
  boolean suspend() {
    isSuspended = true;
    boolean hasLeft = leaveIf(() -> true);
    setPaused(false);
    return hasLeft;
  }

  /** Returns false while it is still leaving, because a new participant would evict the old one. */
  boolean resume() {
    if (!open.isEmpty()) {
      return false;
    }
    isSuspended = false;
    if (isPermanent) {
      join();
    }
    return true;
  }

  boolean isSuspended() {
    return isSuspended;
  }

  void onTimeout(Runnable interrupt) {
    standby.onTimeout(interrupt);
  }

  /**
   * Runs a call that the application makes, on this thread.
   *
   * @param partition the one to run it for; null for each hold, once the owners are decided
   */
  public void call(@Nullable HeldPartition partition, Duration timeout, JobBody body)
      throws Throwable {
    enter(0); // The call may precede the start.
    Optional<FencedRun> outer = FencedRun.current(this);
    Joined joined = latest;
    if (partition != null) {
      runIfOwned(Hold.of(partition), timeout, body);
    } else if (outer.isPresent() && scope.kind() == JobKind.LEADER) {
      runIfOwned(outer.get().hold(), timeout, body);
    } else if (joined != null && joined.awaitDecision()) {
      RunFailures failures = new RunFailures(this, timeout);
      for (Hold hold = joined.runs.after(-1);
          hold != null;
          hold = joined.runs.after(hold.number())) {
        failures.attempt(hold, body);
      }
      failures.throwFirst();
    }
  }

  /**
   * The same for a method whose schedule is disabled here. This instance joins only for the call,
   * so that it does not keep the leadership from instances that run the schedule.
   */
  @SuppressWarnings("GuardedBy") // leaveIf holds the lock
  public void visit(Duration timeout, JobBody body) throws Throwable {
    try {
      enter(1);
      call(null, timeout, body);
    } finally {
      leaveIf(() -> --visits == 0 && !isPermanent);
    }
  }

  void runIfOwned(Hold hold, Duration timeout, JobBody body) throws Throwable {
    Optional<FencedRun> outer = FencedRun.current(this).filter(run -> run.hold().equals(hold));
    Joined joined = latest;
    if (outer.isEmpty() && joined != null) {
      joined.runs.run(hold, timeout, body);
    } else if (outer.isPresent() && hold.isHeld()) {
      body.run(outer.get()); // It is part of a run that has begun, so a hand-over does not skip it.
    }
  }

  /** A run only sees the leadership that it began with: a later one must not unfence it. */
  public Optional<Leadership> leadership() {
    return FencedRun.current(this)
        .map(run -> (Leadership) run.hold().fenced())
        .or(() -> latest instanceof JoinedElection joined ? joined.leadership() : Optional.empty())
        .filter(Leadership::isHeld);
  }

  public GroupStatus groupStatus() {
    return latest instanceof JoinedGroup joined
        ? joined.status()
        : GroupStatus.notJoined(scope.count());
  }

  /** The holds that admit runs, in ascending order. */
  public List<Hold> holds() {
    Joined joined = latest;
    return joined == null ? List.of() : joined.runs.holds();
  }

  /** For how long this instance has been a candidate or participant without a break. */
  public Duration joinedFor() {
    Joined joined = latest;
    return Duration.ofNanos(joined == null ? 0 : host.nanos() - joined.sinceNanos);
  }

  /** The application continues after it has stopped its jobs, as in a paused Spring context. */
  public void onRestart() {
    restartNanos = host.nanos();
  }

  /** Whether {@link #onRestart} was called within that time. */
  public boolean hasRestartedWithin(Duration time) {
    Long restart = restartNanos;
    return restart != null && Duration.ofNanos(host.nanos() - restart).compareTo(time) <= 0;
  }

  public boolean admits(Hold hold) {
    return isLatest(joined -> joined.runs.admits(hold));
  }

  /** Whether more holds are about to arrive. */
  public boolean isSettling() {
    return isLatest(Joined::isSettling);
  }

  /** Whether a run that is due now may yet start here, although there is no hold. Never blocks. */
  public boolean mayOwnSoon() {
    return isLatest(joined -> joined.isUndecided() && joined.decision.hasTimeLeft());
  }

  /** Waits while the owners are undecided, and returns whether this instance has a hold. */
  public boolean awaitHold() {
    return isLatest(Joined::awaitDecision) && !holds().isEmpty();
  }

  private boolean isLatest(Predicate<Joined> condition) {
    Joined joined = latest;
    return joined != null && condition.test(joined);
  }

  /** Adds a scheduled job. Must be called on the host's loop. */
  public void addListener(HoldListener listener) {
    listeners.add(listener);
    if (!hasSchedules) {
      hasSchedules = true;
      subscriptions.add(host.fitness().onChange(() -> host.post(standby::check)));
      standby.check();
    }
  }

  public void removeListener(HoldListener listener) {
    listeners.remove(listener);
  }

  /** A job keeps failing. Must be called on the host's loop. */
  public void onFailing() {
    standby.check();
  }

  boolean hasFailingJob() {
    return listeners.stream().anyMatch(HoldListener::wantsAnotherOwner);
  }

  void onSteppedBack() {
    listeners.forEach(HoldListener::onSteppedBack);
  }

  boolean hasSchedules() {
    return hasSchedules;
  }

  void onOwners(Map<Integer, PartitionOwner> owners, String self) {
    others.update(owners, self);
    onChange();
  }

  void onChange() {
    listeners.forEach(HoldListener::onChange);
  }

  void onHoldEnded() {
    listeners.forEach(HoldListener::onHoldEnded);
  }

  CompletableFuture<Void> beforeRelease(Hold hold) {
    return recordWait.of(
        CompletableFuture.allOf(
            listeners.stream()
                .map(job -> job.beforeRelease(hold))
                .toArray(CompletableFuture<?>[]::new)));
  }
}
