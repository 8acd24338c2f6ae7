package io.replistore.raft.internal.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.ServingState;
import io.replistore.core.threads.DaemonThreads;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.repair.RepairPolicy.Action;
import io.replistore.raft.internal.repair.RepairPolicy.Decision;
import io.replistore.raft.internal.repair.RepairPolicy.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a member's failures. Damage suspends the member; a thread then waits until {@link
 * RepairPolicy} agrees, restarts the member empty, and resumes it once it has caught up. Any other
 * failure stops the member. The directory of a replaced incarnation counts as damage.
 */
public final class Repairer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Repairer.class);

  /** After this long without a majority, liveness probes fail as for any stopped member. */
  private static final Duration OVERDUE = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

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
  private final LocalState state;
  private final ServingState serving;
  private final Member member;
  private final ExecutorService thread;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** Held while the member restarts, which closing must not interrupt. */
  private final ReentrantLock restarting = new ReentrantLock();

  private final RepairHistory history;

  private volatile boolean isStarted;

  /** Whether the cluster has replaced the current incarnation. */
  private volatile boolean isReplaced;

  /** The member that is repaired. */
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

    /** Stops the member as removed, and keeps its directory from being opened again. Blocks. */
    void retire();

    /** Completes normally if this member is admitted and has applied all acknowledged writes. */
    CompletableFuture<Void> catchUp();
  }

  /** Takes over the failures of {@code state}. Repairs begin after {@link #start}. */
  public Repairer(RaftStoreConfig config, boolean isEnabled, LocalState state, Member member) {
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
    state.handleFailuresBy(this::onFailure);
  }

  /** {@code damage}, with the remedy in its message. */
  public static CorruptionException withRemedy(CorruptionException damage, RaftStoreConfig config) {
    List<MemberId> peers = List.copyOf(config.peers().keySet());
    boolean areTooFew = !peers.isEmpty() && !RepairPolicy.isPossible(config.self(), peers);
    return damage.withRemedy(areTooFew ? REMEDY_WITH_FEW_PEERS : REMEDY);
  }

  /** The failure of a replaced incarnation; {@code removal} stops it if it cannot be repaired. */
  public static CorruptionException asDamage(MemberRemovedException removal) {
    return new CorruptionException(
        "this data directory is obsolete: the member has used a newer one since", removal);
  }

  private void onFailure(StoreException cause) {
    // A member that was removed, or is a clone, must not rejoin.
    boolean isExcluded =
        cause instanceof MemberRemovedException || cause instanceof InvalidConfigException;
    if (isExcluded && serving.failure() != null) {
      state.abort(cause);
    } else if (!(cause instanceof CorruptionException damage)) {
      state.stop(cause);
    } else if (damage.getCause() instanceof MemberRemovedException removal) {
      onReplaced(damage, removal);
    } else if (mayRepair()) {
      suspend(damage);
    } else if (history.isAtLimit()) {
      stopAtLimit(damage);
    } else {
      state.stop(withRemedy(damage, config));
    }
  }

  /** Also logs the limit, because the exception may have a remedy already. */
  private void stopAtLimit(CorruptionException damage) {
    if (serving.failure() == null) {
      log.error(
          "repair is rejected: {} store={} member={}",
          history.remedy(),
          config.clusterName(),
          config.self());
    }
    state.stop(damage.withRemedy(history.remedy()));
  }

  private void onReplaced(CorruptionException damage, MemberRemovedException removal) {
    if (mayRepair()) {
      isReplaced = true;
      suspend(damage);
    } else {
      onFailure(removal);
    }
  }

  private void suspend(CorruptionException damage) {
    if (state.suspend(withRemedy(damage, config)) && isStarted) {
      boolean unused = Tasks.isTaken(thread, this::repair);
    }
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
   * Starts repairing. Damage that was found while opening gets one request timeout, so that an
   * application that exits on its first failed request cannot prevent the repair forever.
   */
  public void start() {
    isStarted = true;
    if (serving.isRepairing()) {
      // Not completeOnTimeout: the JDK's timer thread never ends, and pins our class loader.
      CompletableFuture<Void> over = CompletableFuture.runAsync(this::repair, thread).copy();
      Ticker.Timer timer =
          state.ticker().schedule(config.requestTimeout(), () -> over.complete(null));
      over.join();
      timer.cancel();
    }
  }

  private void repair() {
    try {
      while (isActive()) {
        if (serving.failure() == null) {
          resumeIfCaughtUp();
        } else {
          awaitTurn().ifPresent(this::restartEmpty);
        }
      }
    } catch (RuntimeException | Error e) {
      log.error("repair failed store={} member={}", config.clusterName(), config.self(), e);
      StoreException failure = StoreException.unexpected("the repair failed", e);
      state.abort(
          failure instanceof CorruptionException damage ? withRemedy(damage, config) : failure);
    }
  }

  private boolean isActive() {
    return serving.isRepairing() && !closed.isDone();
  }

  /** Returns the reports that permit the repair; empty if it was cancelled. */
  private Optional<PeerReports> awaitTurn() {
    long stopped = state.ticker().nanos();
    long yielding = stopped;
    String logged = "";
    while (pause()) {
      Duration stoppedFor = since(stopped);
      Optional<PeerReports> survey = await(member.collectReports());
      if (survey.isEmpty()) {
        continue;
      }
      Decision decision =
          RepairPolicy.decide(
              new Observation(
                  config.self(), isReplaced, survey.get(), stoppedFor, since(yielding)));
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
    restarting.lock();
    try {
      if (isActive()) {
        member.restartEmpty(reports.leadersView().map(Repairer::newestRevision).orElse(0L));
        isReplaced = false;
        // Counted last: until it is closed, a replaced incarnation keeps reporting the same
        // failure.
        history.add();
      }
    } finally {
      restarting.unlock();
    }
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
    if (isCaughtUp && state.resume()) {
      log.info(
          "repair completed store={} member={} revision={}",
          config.clusterName(),
          config.self(),
          state.store().revision());
    } else {
      boolean unused = pause();
    }
  }

  /** Returns whether the repair continues. */
  private boolean pause() {
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    state.ticker().schedule(POLL_INTERVAL, () -> due.complete(true));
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
