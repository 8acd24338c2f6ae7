package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.kv.Compare;
import io.replistore.spring.internal.Job;
import io.replistore.spring.internal.JobShutdown;
import io.replistore.spring.internal.Schedule;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * The elections in which this instance is a candidate: those of {@link OnLeader}, those in the
 * property {@code replistore.elections}, and those that were {@link #join}ed. Publishes {@link
 * LeadershipGranted}, {@link LeadershipRevoked} and {@link ElectionJoinRejected}.
 *
 * <p>Participates from the start of the application, or an earlier {@link OnLeader} call, until its
 * web server has stopped and its {@link OnLeader} methods have returned. Thread-safe.
 *
 * @since 0.2.0
 */
public final class LeaderElections implements SmartLifecycle, DisposableBean {
  private static final Logger log = LoggerFactory.getLogger(LeaderElections.class);

  /** How long calls wait for an undecided election, unless the session TTL needs more. */
  private static final Duration UNDECIDED_WAIT = Duration.ofSeconds(30);

  /** At least twice the session TTL, so that the key of a killed process expires within it. */
  private final Duration undecidedWait;

  private final ReplicatedStore store;
  private final CandidateName self;
  private final ApplicationEventPublisher events;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  /** Entries stay after a stop, because running jobs still need their guards. */
  private final Map<String, JoinedElection> joined = new ConcurrentHashMap<>();

  /** Not a monitor: joining may wait for the store's locks, which would pin a virtual thread. */
  private final Lock lock = new ReentrantLock();

  /** The elections that have been joined since the last stop. Guarded by the lock. */
  private final Map<String, JoinedElection> active = new HashMap<>();

  /** The number of calls that need each temporary candidacy. Guarded by the lock. */
  private final Map<JoinedElection, Integer> temporary = new HashMap<>();

  /** Released at the start; never for a temporary candidacy. Guarded by the lock. */
  private final Map<String, DeferredEvents> publishers = new HashMap<>();

  private volatile boolean running;
  private volatile boolean stopped;

  /**
   * For an application that declares its own bean.
   *
   * @param names the elections to join at startup
   */
  public LeaderElections(
      ReplicatedStore store, ApplicationEventPublisher events, Collection<String> names) {
    this(store, events, names, SessionOptions.DEFAULT.ttl());
  }

  LeaderElections(
      ReplicatedStore store,
      ApplicationEventPublisher events,
      Collection<String> names,
      Duration sessionTtl) {
    this.undecidedWait = undecidedWait(sessionTtl);
    this.store = store;
    this.self = new CandidateName(store);
    this.events = events;
    this.names.addAll(names);
  }

  static Duration undecidedWait(Duration sessionTtl) {
    Duration twice = sessionTtl.multipliedBy(2);
    return twice.compareTo(UNDECIDED_WAIT) > 0 ? twice : UNDECIDED_WAIT;
  }

  Coordination coordination() {
    return store.coordination();
  }

  String candidateName() {
    return self.value();
  }

  /** Joins {@code election}, unless already joined. Does not block. */
  public void join(String election) {
    names.add(election);
    if (running) {
      enter(election, false);
    }
  }

  /** The candidacy in {@code election}, which is joined if necessary; null after a stop. */
  private @Nullable JoinedElection enter(String election, boolean forOneRun) {
    lock.lock();
    try {
      if (stopped) {
        return null;
      }
      boolean isTemporary = forOneRun && !names.contains(election);
      JoinedElection candidate = active.get(election);
      if (candidate == null) {
        candidate = newCandidate(election);
        if (isTemporary) {
          temporary.put(candidate, 0);
        }
      }
      if (isTemporary) {
        temporary.computeIfPresent(candidate, (same, calls) -> calls + 1);
      } else {
        temporary.remove(candidate);
        if (running) {
          Objects.requireNonNull(publishers.get(election)).release();
        }
      }
      return candidate;
    } finally {
      lock.unlock();
    }
  }

  private JoinedElection newCandidate(String election) {
    DeferredEvents publisher = new DeferredEvents(events);
    if (running && names.contains(election)) {
      publisher.release();
    }
    JoinedElection next =
        new JoinedElection(
            store.coordination().election(election), self.value(), publisher, undecidedWait);
    // Before joining: a listener may be called, and ask for the guard, before that returns.
    publishers.put(election, publisher);
    active.put(election, next);
    joined.put(election, next);
    try {
      next.join();
    } catch (RuntimeException e) {
      active.remove(election);
      joined.remove(election);
      throw e;
    }
    return next;
  }

  /** The names of the application's elections, sorted. Never blocks. */
  List<String> names() {
    return names.stream().sorted().toList();
  }

  /** Runs {@code job} on this thread if this instance leads; see {@link OnLeader}. */
  void runIfLeader(String election, @Nullable Schedule schedule, Job job) throws Throwable {
    names.add(election);
    JoinedElection candidate = running ? joined.get(election) : null;
    run(election, candidate == null ? enter(election, false) : candidate, schedule, job);
  }

  /**
   * The same for a method whose schedule is disabled here. This instance is a candidate only during
   * the call, so that it does not keep the leadership from instances that run the schedule.
   */
  void joinForOneRun(String election, Job job) throws Throwable {
    JoinedElection candidate = enter(election, true);
    try {
      run(election, candidate, null, job);
    } finally {
      if (candidate != null && endTemporaryCall(election, candidate)) {
        CompletableFuture<?> unused = candidate.leave();
      }
    }
  }

  private void run(
      String election, @Nullable JoinedElection entered, @Nullable Schedule schedule, Job job)
      throws Throwable {
    // After a stop, the last candidacy still admits the nested calls of its runs.
    JoinedElection candidate = entered == null ? joined.get(election) : entered;
    if (candidate != null) {
      candidate.runIfLeader(schedule, job);
    }
  }

  /** Returns whether it was the last call that needed a temporary candidacy. */
  private boolean endTemporaryCall(String election, JoinedElection candidate) {
    lock.lock();
    try {
      temporary.computeIfPresent(candidate, (same, calls) -> calls - 1);
      return temporary.remove(candidate, 0) && active.remove(election, candidate);
    } finally {
      lock.unlock();
    }
  }

  /**
   * The leadership of this instance; empty if it does not lead. Never blocks. Inside an {@link
   * OnLeader} method it stays empty once the leadership with which the call began is lost, even if
   * this instance is elected again.
   */
  public Optional<Leadership> leadership(String election) {
    return Optional.ofNullable(joined.get(election)).flatMap(JoinedElection::leadership);
  }

  /** Whether this instance leads, as far as it knows. Never blocks. */
  public boolean isLeader(String election) {
    return leadership(election).isPresent();
  }

  /**
   * A condition for transactions that holds only while this instance leads.
   *
   * @throws HoldLostException if it does not lead
   */
  public Compare guard(String election) {
    return leadership(election)
        .map(Leadership::guard)
        .orElseThrow(() -> new HoldLostException(LossReason.DELETED));
  }

  @Override
  public void start() {
    stopped = false;
    running = true;
    names.forEach(this::join);
  }

  /**
   * Starts no new {@link OnLeader} runs, and resigns each leadership when its running ones have
   * returned. Blocks until that has been published, for at most 30 s. A job or listener that calls
   * this does not wait for its own election.
   */
  @Override
  public void stop() {
    await(leave(takeActive()), JobShutdown.STOP_TIMEOUT);
  }

  /** The same at shutdown, where Spring applies {@code timeout-per-shutdown-phase}. */
  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?> unused = leave(takeActive()).whenComplete((left, e) -> callback.run());
  }

  /**
   * Interrupts the remaining jobs and waits up to 10 s for them, because closing the store releases
   * their leaderships. A context that fails late in its startup also calls this, without a stop.
   */
  @Override
  public void destroy() {
    CompletableFuture<?> unused = leave(takeActive());
    interruptRuns();
    await(leave(joined.values()), JobShutdown.DESTROY_TIMEOUT);
    self.release();
  }

  /** Interrupts the running jobs. Each leadership is still held until its jobs have returned. */
  void interruptRuns() {
    joined.values().forEach(JoinedElection::interruptRuns);
  }

  /** Only one caller gets them: listeners that stop this at once do not wait for each other. */
  private List<JoinedElection> takeActive() {
    lock.lock();
    try {
      running = false;
      stopped = true;
      List<JoinedElection> all = List.copyOf(active.values());
      active.clear();
      return all;
    } finally {
      lock.unlock();
    }
  }

  private static CompletableFuture<Void> leave(Collection<JoinedElection> elections) {
    return CompletableFuture.allOf(
        elections.stream().map(JoinedElection::leave).toArray(CompletableFuture<?>[]::new));
  }

  private void await(CompletableFuture<Void> left, Duration timeout) {
    JobShutdown.await(
        left,
        timeout,
        () ->
            log.warn(
                "an @OnLeader method or a leadership listener has not returned, and may overlap with the"
                    + " next leader once the store closes elections={} waited={}",
                names(),
                timeout));
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return JobShutdown.PHASE;
  }
}
