package io.replistore.raft.internal.control.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.engine.state.Availability;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.State;
import io.replistore.raft.internal.control.repair.RepairPolicy.Action;
import io.replistore.raft.internal.control.repair.RepairPolicy.Decision;
import io.replistore.raft.internal.control.repair.RepairPolicy.Observation;
import io.replistore.raft.internal.io.disk.FreeSpace;
import io.replistore.raft.internal.io.disk.SpaceReserve;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Turns a member's failures into transitions of its {@link Lifecycle}. Damage, an obsolete
 * directory and a full disk suspend the member. A thread then waits until {@link RepairPolicy}
 * agrees or there is space, reopens the member, and resumes it once it has caught up. Any other
 * failure stops it.
 */
public final class Supervisor implements AutoCloseable {
  private static final Log log = Slf4jLog.of(Supervisor.class);

  /** After this long without a majority, liveness probes fail as for any stopped member. */
  private static final Duration OVERDUE = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * The pause before a member reopens on a disk that was full. It doubles while that keeps failing.
   */
  private static final Duration SPACE_POLL_MIN = Duration.ofSeconds(1);

  private static final Duration SPACE_POLL_MAX = Duration.ofSeconds(16);

  private final RaftStoreConfig config;
  private final boolean mayRecover;
  private final Lifecycle lifecycle;
  private final LocalState state;
  private final Member member;
  private final ExecutorService thread;
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final ReentrantLock restarting = new ReentrantLock();
  private final Repairability repairability;

  // Only used by the thread.
  private long epoch;
  private Duration spacePoll = SPACE_POLL_MIN;

  /** The member that is supervised. */
  public interface Member {
    /**
     * The voters in the member table, also those that are being readmitted; or else the configured
     * members.
     */
    List<MemberId> voters();

    CompletableFuture<PeerReports> collectReports();

    /** Fails the pending requests and stops the Raft node. Idempotent. */
    void halt();

    /** Whether the member has already logged that it was removed. */
    boolean isRemoved();

    /**
     * Moves the data aside and starts as a new incarnation. Blocks.
     *
     * @param clusterRevision the newest revision in this member's cluster; 0 if that has no leader,
     *     because another cluster has succeeded it
     * @param clusterId the cluster to rejoin; 0 if it is unknown
     */
    void restartEmpty(long clusterRevision, long clusterId);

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
    this.state = state;
    this.member = member;
    repairability = new Repairability(config, isEnabled, state.ticker(), member::voters);
    thread = DaemonThreads.pool("replistore-" + config.self() + "-repair", 1);
  }

  /**
   * Any thread. Only the first failure counts, except that a removed member or a clone never
   * reopens.
   */
  public void onFailure(StoreException cause) {
    boolean isExcluded =
        cause instanceof MemberRemovedException || cause instanceof InvalidConfigException;
    if (isExcluded) {
      stop(Event.ABORT, cause);
    } else if (cause instanceof CorruptionException damage) {
      if (repairability.mayRepair()) {
        suspendAfterFailure(Event.DAMAGE, Repairability.withRemedy(damage, config));
      } else if (mayRecover && !started.isDone()) {
        suspendAfterFailure(Event.DAMAGE, repairability.unrepairable(damage));
      } else if (lifecycle.isActive()) {
        stop(Event.FAIL, repairability.unrepairable(damage));
      }
    } else if (FreeSpace.isFullDisk(cause, config.dataDirectory())) {
      suspendAfterFailure(Event.FILL_DISK, cause);
    } else {
      stop(Event.FAIL, cause);
    }
  }

  /**
   * An error has ended a thread. Called again if this runs out of memory, and then completes the
   * stop.
   */
  public void onError(Throwable error) {
    stop(Event.ABORT, Availability.failureOf(error));
    onStopped();
  }

  /**
   * The cluster has moved on without this directory. Returns whether the member will repair itself.
   */
  public boolean onObsolete(MemberRemovedException removal) {
    boolean repairs = repairability.mayRepair();
    if (repairs) {
      suspendAfterFailure(Event.REPLACE, removal);
    }
    return repairs && lifecycle.availability().isSuspended();
  }

  private void suspendAfterFailure(Event event, StoreException cause) {
    if (lifecycle.fire(event, cause).filter(State::isActive).isPresent()) {
      onSuspended();
      log.error(
          event == Event.FILL_DISK
              ? "store suspended because its disk is full; it reopens when there is space store={} member={}"
              : "store suspended for self-repair; intervene only if it does not resume store={} member={}",
          config.clusterName(),
          config.self(),
          cause);
    }
  }

  /** Each suspension has its own task, so nothing reopens before it has been halted. */
  private void onSuspended() {
    long suspension = lifecycle.availability().epoch();
    state.onSuspended();
    member.halt();
    Tasks.isTaken(thread, () -> run(suspension));
  }

  private void stop(Event event, StoreException cause) {
    if (lifecycle.fire(event, cause).isPresent()) {
      try {
        onStopped();
      } finally {
        if (!member.isRemoved()) {
          log.error("store stopped store={} member={}", config.clusterName(), config.self(), cause);
        }
      }
    }
  }

  private void onStopped() {
    state.onStopped();
    member.halt();
  }

  /**
   * Carries out {@code recovery}, and starts supervising. A member that is suspended by now gets
   * one request timeout, so that an application that exits on its first failed request cannot
   * prevent the repair forever. One of two voters then throws, unless a leader has reported more.
   */
  public void start(Optional<Runnable> recovery) {
    recovery.ifPresent(this::recover);
    if (mayRecover && !repairability.mayRepair()) {
      throwIfDamaged();
    }
    started.complete(null);
    if (lifecycle.availability().isSuspended()) {
      // Not completeOnTimeout: the JDK's timer thread never ends, and pins our class loader.
      CompletableFuture<Void> over = CompletableFuture.runAsync(() -> {}, thread);
      Ticker.Timer timer =
          state.ticker().schedule(config.requestTimeout(), () -> over.complete(null));
      over.join();
      timer.cancel();
      if (!repairability.mayHaveHealthyMajority()) {
        throwIfDamaged();
      }
    }
  }

  private void recover(Runnable recovery) {
    Optional<State> from =
        lifecycle.fire(Event.FORCE, new UnavailableException("forceNewCluster is in progress"));
    if (from.isPresent()) {
      if (from.get().isActive()) {
        onSuspended();
      }
      member.reopen(recovery);
    }
  }

  private void throwIfDamaged() {
    if (lifecycle.availability().failure() instanceof CorruptionException damage) {
      throw damage;
    }
  }

  private void run(long suspension) {
    epoch = suspension;
    await(started);
    try {
      while (isPending()) {
        switch (lifecycle.state()) {
          case DAMAGED, OBSOLETE -> awaitTurn().ifPresent(this::restartEmpty);
          case DISK_FULL -> reopenIfSpace();
          default -> resumeIfCaughtUp();
        }
      }
    } catch (RuntimeException | Error e) {
      boolean isRepair = lifecycle.availability().isRepairing();
      if (isRepair) {
        log.error("repair failed store={} member={}", config.clusterName(), config.self(), e);
      }
      StoreException failure =
          StoreException.unexpected(isRepair ? "the repair failed" : "reopening failed", e);
      stop(
          Event.ABORT,
          failure instanceof CorruptionException damage
              ? Repairability.withRemedy(damage, config)
              : failure);
    }
  }

  /** Whether the suspension that the thread handles still lasts. */
  private boolean isPending() {
    Availability now = lifecycle.availability();
    return now.isSuspended() && now.epoch() == epoch && !closed.isDone();
  }

  private void reopenIfSpace() {
    if (!pause(spacePoll)) {
      return;
    }
    whilePending(() -> new SpaceReserve(config.dataDirectory()).release());
    boolean hasSpace = FreeSpace.isAvailable(config.dataDirectory());
    // The space may come from deleting the data, and the member would then start empty.
    whilePending(member::requireFiles);
    if (!hasSpace) {
      return;
    }
    spacePoll = Collections.min(List.of(spacePoll.multipliedBy(2), SPACE_POLL_MAX));
    try {
      whilePending(() -> member.reopen(() -> {}));
    } catch (StoreException e) {
      if (!FreeSpace.isFullDisk(e, config.dataDirectory())) {
        throw e;
      }
      onFailure(e);
    }
  }

  /** Runs a step that closing must not interrupt. */
  private void whilePending(Runnable step) {
    restarting.lock();
    try {
      if (isPending()) {
        step.run();
      }
    } finally {
      restarting.unlock();
    }
  }

  /** Returns the reports that permit the repair; empty if it was cancelled. */
  private Optional<PeerReports> awaitTurn() {
    if (!repairability.isEnabled()) {
      throwIfDamaged(); // It was kept open for a recovery, and found just as the start ended.
    }
    repairability.setReportedVoters(List.of());
    long stopped = state.ticker().nanos();
    long yielding = stopped;
    String logged = "";
    while (pause(POLL_INTERVAL)) {
      Duration stoppedFor = since(stopped);
      Optional<PeerReports> survey = await(member.collectReports());
      if (survey.isEmpty()) {
        continue;
      }
      survey
          .get()
          .leadersView()
          .map(RepairPolicy::voters)
          .ifPresent(repairability::setReportedVoters);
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
          onOverdue();
        }
      }
    }
    return Optional.empty();
  }

  /** Waiting is futile if no leader has disproved a table that rules out a repair. */
  private void onOverdue() {
    StoreException cause = lifecycle.availability().failure();
    if (cause != null && !repairability.mayHaveHealthyMajority()) {
      stop(Event.ABORT, cause);
    } else {
      lifecycle.fire(Event.OVERDUE);
    }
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
    whilePending(() -> {
      member.restartEmpty(
          reports.leadersView().map(Supervisor::newestRevision).orElse(0L), reports.clusterId());
      // Counted last: until it is closed, a replaced incarnation keeps reporting the same
      // failure.
      repairability.countRepair();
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
    boolean wasRepair = lifecycle.availability().isRepairing();
    if (isCaughtUp && lifecycle.state() == State.RUNNING && state.resume(lifecycle::resume)) {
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
    return await(due).isPresent() && isPending();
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
