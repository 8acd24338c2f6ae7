package io.replistore.raft.internal.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.ServingState;
import io.replistore.core.engine.state.ServingState.Suspension;
import io.replistore.core.threads.DaemonThreads;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.disk.FreeSpace;
import io.replistore.raft.internal.disk.SpaceReserve;
import io.replistore.raft.internal.lifecycle.Lifecycle;
import io.replistore.raft.internal.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.lifecycle.Lifecycle.State;
import io.replistore.raft.internal.repair.RepairPolicy.Action;
import io.replistore.raft.internal.repair.RepairPolicy.Decision;
import io.replistore.raft.internal.repair.RepairPolicy.Observation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a member's failures into transitions of its {@link Lifecycle}. Damage, an obsolete
 * directory and a full disk suspend the member. A thread then waits until {@link RepairPolicy}
 * agrees or there is space, reopens the member, and resumes it once it has caught up. Any other
 * failure stops it.
 */
public final class Supervisor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Supervisor.class);

  /** After this long without a majority, liveness probes fail as for any stopped member. */
  private static final Duration OVERDUE = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * The pause before a member reopens on a disk that was full. It doubles while that keeps failing.
   */
  private static final Duration SPACE_POLL_MIN = Duration.ofSeconds(1);

  private static final Duration SPACE_POLL_MAX = Duration.ofSeconds(16);

  private static final String REMEDY =
      "if a majority of the voters is healthy without this member, move its data directory aside"
          + " and restart it with an empty one; otherwise restore a backup or recover the cluster";

  /** Initial members that are too few for a repair may be enough to bootstrap a cluster. */
  private static final String REMEDY_WITH_FEW_PEERS =
      "if the cluster has three or more voters, restart this member with all of them in peers and"
          + " with selfRepair on, and it repairs itself; otherwise restore a backup or recover the"
          + " cluster. Do not just empty its data directory: with these peers it could bootstrap a"
          + " new cluster";

  private final RaftStoreConfig config;
  private final boolean isEnabled;
  private final boolean mayRecover;
  private final Lifecycle lifecycle;
  private final LocalState state;
  private final ServingState serving;
  private final Member member;
  private final ExecutorService thread;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private final ReentrantLock restarting = new ReentrantLock();

  private final RepairHistory history;

  private volatile boolean isStarted;

  /** Only used by the thread. */
  private Duration spacePoll = SPACE_POLL_MIN;

  /** The member that is supervised. */
  public interface Member {
    /**
     * The voters in the member table, also those that are being readmitted; or else the configured
     * members.
     */
    List<MemberId> voters();

    CompletableFuture<PeerReports> collectReports();

    /**
     * Moves the data aside and starts as a new incarnation. Blocks.
     *
     * @param clusterRevision the newest revision in this member's cluster; 0 if that has no leader,
     *     because another cluster has succeeded it
     */
    void restartEmpty(long clusterRevision);

    /**
     * Closes the data directory, runs {@code whileClosed}, and starts on what it then holds.
     * Blocks.
     */
    void reopen(Runnable whileClosed);

    /** Throws if files of the data directory have disappeared since it was opened. Blocks. */
    void requireFiles();

    /** Stops the member as removed, and keeps its directory from being opened again. Blocks. */
    void retire();

    /** Completes normally if this member is admitted and has applied all acknowledged writes. */
    CompletableFuture<Void> catchUp();
  }

  /**
   * A supervisor that reopens nothing before {@link #start}.
   *
   * @param isEnabled whether damaged data may be replaced
   * @param mayRecover whether {@link #start} may get a recovery, for which damaged data must stay
   *     open
   */
  public Supervisor(
      RaftStoreConfig config,
      boolean isEnabled,
      boolean mayRecover,
      LocalState state,
      Lifecycle lifecycle,
      Member member) {
    this.mayRecover = mayRecover;
    this.lifecycle = lifecycle;
    this.config = config;
    this.isEnabled = isEnabled;
    this.state = state;
    this.serving = state.serving();
    this.member = member;
    history = new RepairHistory(config.dataDirectory(), state.ticker());
    if (isEnabled) {
      history.load();
    }
    thread = DaemonThreads.pool("replistore-" + config.self() + "-repair", 1);
  }

  /** {@code damage}, with the remedy in its message. */
  public static CorruptionException withRemedy(CorruptionException damage, RaftStoreConfig config) {
    List<MemberId> peers = List.copyOf(config.peers().keySet());
    boolean areTooFew = !peers.isEmpty() && !RepairPolicy.isPossible(config.self(), peers);
    return damage.withRemedy(areTooFew ? REMEDY_WITH_FEW_PEERS : REMEDY);
  }

  /**
   * Any thread. Only the first failure counts, except that a removed member or a clone never
   * reopens.
   */
  public void onFailure(StoreException cause) {
    boolean isExcluded =
        cause instanceof MemberRemovedException || cause instanceof InvalidConfigException;
    if (isExcluded && serving.failure() != null) {
      abort(cause);
    } else if (cause instanceof CorruptionException damage) {
      if (mayRepair()) {
        suspend(Suspension.REPAIR, withRemedy(damage, config), Event.DAMAGE);
      } else if (mayRecover && !isStarted) {
        suspend(Suspension.REPAIR, unrepairable(damage), Event.DAMAGE);
      } else if (serving.failure() == null) {
        state.stop(unrepairable(damage));
      }
    } else if (DiskSpace.isCauseOf(cause, config.dataDirectory())) {
      suspend(Suspension.REOPEN, cause, Event.FILL_DISK);
    } else {
      state.stop(cause);
    }
  }

  /** Also logs the limit, because the exception may have a remedy already. */
  private CorruptionException unrepairable(CorruptionException damage) {
    if (!history.isAtLimit()) {
      return withRemedy(damage, config);
    }
    log.error(
        "repair is rejected: {} store={} member={}",
        history.remedy(),
        config.clusterName(),
        config.self());
    return damage.withRemedy(history.remedy());
  }

  /**
   * The cluster has moved on without this directory. Returns whether the member will repair itself.
   */
  public boolean onObsolete(MemberRemovedException removal) {
    if (mayRepair()) {
      suspend(Suspension.REPAIR, removal, Event.REPLACE);
      if (lifecycle.state() == State.DAMAGED) {
        lifecycle.fire(Event.REPLACE);
      }
    }
    return serving.isSuspended() && mayRepair();
  }

  private void suspend(Suspension kind, StoreException cause, Event event) {
    if (state.suspend(kind, cause)) {
      lifecycle.fire(event);
      log.error(
          kind == Suspension.REPAIR
              ? "store suspended for self-repair; intervene only if it does not resume store={} member={}"
              : "store suspended because its disk is full; it reopens when there is space store={} member={}",
          config.clusterName(),
          config.self(),
          cause);
      if (isStarted) {
        Tasks.isTaken(thread, this::run);
      }
    }
  }

  /** Called when the state has been stopped or suspended. */
  public void onHalted(StoreException cause, boolean isRemoved) {
    if (!serving.isSuspended() && lifecycle.fire(Event.STOP) && !isRemoved) {
      log.error("store stopped store={} member={}", config.clusterName(), config.self(), cause);
    }
  }

  private void abort(StoreException cause) {
    state.abort(cause);
    lifecycle.fire(Event.STOP);
  }

  private boolean mayRepair() {
    return isEnabled && !history.isAtLimit() && mayHaveHealthyMajority();
  }

  /**
   * The table may be old or lost. A member that joins by discovery then knows no voter, and the
   * autopilot may have been between two steps. {@link RepairPolicy} decides from current reports.
   */
  private boolean mayHaveHealthyMajority() {
    List<MemberId> voters = member.voters();
    return voters.isEmpty()
        || RepairPolicy.isPossible(config.self(), voters)
        || (voters.size() == 2 && config.voters().orElse(0) >= 3);
  }

  /**
   * Carries out {@code recovery}, and starts supervising. A member that is suspended by now gets
   * one request timeout, so that an application that exits on its first failed request cannot
   * prevent the repair forever.
   */
  public void start(Optional<Runnable> recovery) {
    if (recovery.isPresent() && lifecycle.fire(Event.FORCE)) {
      state.suspend(Suspension.REOPEN, new UnavailableException("forceNewCluster is in progress"));
      member.reopen(recovery.get());
    }
    if (mayRecover && !mayRepair() && serving.failure() instanceof CorruptionException damage) {
      throw damage;
    }
    isStarted = true;
    if (serving.isSuspended()) {
      // Not completeOnTimeout: the JDK's timer thread never ends, and pins our class loader.
      CompletableFuture<Void> over = CompletableFuture.runAsync(this::run, thread).copy();
      Ticker.Timer timer =
          state.ticker().schedule(config.requestTimeout(), () -> over.complete(null));
      over.join();
      timer.cancel();
    }
  }

  private void run() {
    try {
      while (isActive()) {
        switch (lifecycle.state()) {
          case DAMAGED, OBSOLETE -> awaitTurn().ifPresent(this::restartEmpty);
          case DISK_FULL -> reopenIfSpace();
          default -> resumeIfCaughtUp();
        }
      }
    } catch (RuntimeException | Error e) {
      boolean isRepair = serving.isRepairing();
      log.error(
          isRepair ? "repair failed store={} member={}" : "store stopped store={} member={}",
          config.clusterName(),
          config.self(),
          e);
      StoreException failure =
          StoreException.unexpected(isRepair ? "the repair failed" : "reopening failed", e);
      abort(failure instanceof CorruptionException damage ? withRemedy(damage, config) : failure);
    }
  }

  private boolean isActive() {
    return serving.isSuspended() && !closed.isDone();
  }

  private void reopenIfSpace() {
    if (!pause(spacePoll)) {
      return;
    }
    whileActive(() -> new SpaceReserve(config.dataDirectory()).release());
    boolean hasSpace = FreeSpace.isAvailable(config.dataDirectory());
    // The space may come from deleting the data, and the member would then start empty.
    whileActive(member::requireFiles);
    if (!hasSpace) {
      return;
    }
    spacePoll = Collections.min(List.of(spacePoll.multipliedBy(2), SPACE_POLL_MAX));
    try {
      whileActive(() -> member.reopen(() -> {}));
    } catch (StoreException e) {
      if (!DiskSpace.isCauseOf(e, config.dataDirectory())) {
        throw e;
      }
      onFailure(e);
      lifecycle.fire(Event.FILL_DISK); // Also if the previous failure was not cleared yet.
    }
  }

  /** Runs a step that closing must not interrupt. */
  private void whileActive(Runnable step) {
    restarting.lock();
    try {
      if (isActive()) {
        step.run();
      }
    } finally {
      restarting.unlock();
    }
  }

  /** Returns the reports that permit the repair; empty if it was cancelled. */
  private Optional<PeerReports> awaitTurn() {
    if (!isEnabled && serving.failure() instanceof CorruptionException damage) {
      throw damage; // It was kept open for a recovery, and found just as the start ended.
    }
    long stopped = state.ticker().nanos();
    long yielding = stopped;
    String logged = "";
    while (pause(POLL_INTERVAL)) {
      Duration stoppedFor = since(stopped);
      Optional<PeerReports> survey = await(member.collectReports());
      if (survey.isEmpty()) {
        continue;
      }
      Decision decision =
          RepairPolicy.decide(
              new Observation(
                  config.self(),
                  lifecycle.state() == State.OBSOLETE,
                  survey.get(),
                  stoppedFor,
                  since(yielding)));
      if (!decision.reason().equals(logged)) {
        logged = decision.reason();
        log(decision);
      }
      if (decision.action() == Action.REPAIR) {
        return survey;
      }
      if (decision.action() == Action.STOP) {
        member.retire();
        return Optional.empty();
      }
      if (decision.action() == Action.WAIT) {
        yielding = state.ticker().nanos();
        if (stoppedFor.compareTo(OVERDUE) >= 0) {
          serving.onRepairOverdue();
        }
      }
    }
    return Optional.empty();
  }

  private void log(Decision decision) {
    log.warn(
        switch (decision.action()) {
          case REPAIR ->
              "repairing: moving the data aside and rejoining store={} member={} reason={}";
          case STOP -> "repair is cancelled; the data is untouched store={} member={} reason={}";
          case WAIT, YIELD ->
              "repair is waiting; the data is untouched store={} member={} reason={}";
        },
        config.clusterName(),
        config.self(),
        decision.reason());
  }

  private void restartEmpty(PeerReports reports) {
    whileActive(
        () -> {
          member.restartEmpty(reports.leadersView().map(Supervisor::newestRevision).orElse(0L));
          // Counted last: until it is closed, a replaced incarnation keeps reporting the same
          // failure.
          history.add();
        });
  }

  private static long newestRevision(ClusterHealth cluster) {
    return cluster.members().stream()
        .filter(member -> member.condition() == Condition.HEALTHY)
        .flatMap(member -> member.report().stream())
        .mapToLong(report -> report.revision().value())
        .max()
        .orElse(0);
  }

  private void resumeIfCaughtUp() {
    boolean isCaughtUp = await(member.catchUp().thenApply(done -> true)).isPresent();
    boolean wasRepair = serving.isRepairing();
    if (isCaughtUp && state.resume()) {
      spacePoll = SPACE_POLL_MIN;
      log.info(
          wasRepair
              ? "repair completed store={} member={} revision={}"
              : "store reopened store={} member={} revision={}",
          config.clusterName(),
          config.self(),
          state.store().revision());
    } else {
      pause(POLL_INTERVAL);
    }
  }

  /** Returns whether the member is still suspended. */
  private boolean pause(Duration delay) {
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    state.ticker().schedule(delay, () -> due.complete(true));
    return await(due).isPresent() && isActive();
  }

  /** The result; empty if {@code future} fails or this is closed. */
  private <T> Optional<T> await(CompletableFuture<T> future) {
    CompletableFuture<Optional<T>> result =
        future.handle((value, error) -> Optional.ofNullable(value));
    CompletableFuture.anyOf(result, closed).join();
    return result.getNow(Optional.empty());
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(state.ticker().nanos() - nanos);
  }

  /** Returns once the member is not being restarted, and never will be again. */
  @Override
  public void close() {
    restarting.lock();
    try {
      closed.complete(null);
    } finally {
      restarting.unlock();
    }
    DaemonThreads.close(thread);
  }
}
