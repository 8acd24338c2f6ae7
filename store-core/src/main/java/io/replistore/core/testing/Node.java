package io.replistore.core.testing;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.LocalMetrics;
import io.replistore.core.internal.engine.StoreEngine;
import io.replistore.core.internal.engine.WritePath;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.Ticker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a member's process: the real state, write path and engine, on a {@link SharedLog}
 * instead of Raft.
 */
final class Node {
  private static final long CACHE_BYTES_MAX = 16L << 20;

  /** Each node has its own copy of the history, so compaction leaves the heap for this many. */
  private static final int COPIES = 8;

  /** A follower that has missed more entries gets a snapshot, as it would from a truncated log. */
  private static final int MISSED_MAX = 100_000;

  private final Environment environment;
  private final SharedLog log;
  private final ThreadFailures failures = new ThreadFailures();
  private final Closer closer = new Closer();
  private final SnapshotStorage storage;
  private final LocalState state;
  private final NodeCluster cluster;
  private final NodeLeases leases;

  // These change only under the lock of the log.
  private final List<LogEntry> missed = new ArrayList<>();
  private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
  private volatile boolean needsSnapshot;
  private volatile Optional<String> disconnection = Optional.empty();
  private volatile boolean isUp = true;
  private volatile @Nullable StoreEngine engine;

  /** What all nodes of one store share. */
  record Environment(
      SharedLog log,
      StoreSettings settings,
      AutoCompaction compaction,
      Ticker ticker,
      FailoverDispatcher threads) {}

  Node(MemberId id, InMemoryStorage data, LeaseListener leaseListener, Environment environment) {
    this.environment = environment;
    log = environment.log();
    storage = new SnapshotStorage(data, log::leaderData);
    MemoryBudget memory = environment.settings().memory();
    state =
        failures.whileOpening(() ->
            new LocalState(
                id,
                environment.settings().limits(),
                storage,
                memory.withCacheBytes(Math.min(memory.cacheBytes(), CACHE_BYTES_MAX)),
                environment.ticker(),
                environment.threads().ofState(),
                leaseListener,
                new StandaloneHost()));
    cluster = new NodeCluster(this, log, state.threads()::callListener);
    leases = new NodeLeases(this, log);
  }

  /**
   * Opens the store. A separate step, because the engine needs the leader's lessor, which needs the
   * leader's state.
   */
  void start() {
    engine = failures.whileOpening(this::open);
    failures.stopBy(error -> state.onStopped());
  }

  private StoreEngine open() {
    StoreSettings settings = environment.settings();
    FailoverDispatcher threads = environment.threads();
    Replication replication =
        new Replication(
            proposal -> log.propose(this, proposal), this::barrier, () -> leases, cluster);
    WritePath writes =
        new WritePath(
            state,
            replication,
            environment.compaction(),
            MemoryBudget.inMemoryBytes() / COPIES,
            () -> cluster.role() == Role.LEADER,
            settings.requestTimeout());
    // Runs in reverse order.
    closer.add(threads::settle);
    closer.add(state::close);
    closer.add(this::stop);
    closer.add(writes::close);
    closer.add(failures::close);
    StoreEngine.Metrics metrics = new LocalMetrics(state, () -> 0);
    StoreEngine opened =
        new StoreEngine(
            state,
            settings,
            new StoreEngine.Dependencies(
                replication,
                proposal -> send(proposal.timeout(), () -> withFaults(proposal, writes)),
                proposal -> send(proposal.timeout(), () -> ofRecipe(proposal, writes)),
                () -> metrics,
                threads.callbacks(),
                state.threads()::dispatch,
                closer::run,
                () -> false));
    opened.onOpened();
    return opened;
  }

  private CompletableFuture<Outcome> withFaults(Proposal proposal, WritePath writes) {
    return log.isReachedBy(this)
        ? log.faults().propose(proposal, writes)
        : writes.propose(proposal);
  }

  /**
   * A recipe waits for its session through a future of its own. Without a leader, an interrupt ends
   * that wait on a member before the timeout does.
   */
  private CompletableFuture<Outcome> ofRecipe(Proposal proposal, WritePath writes) {
    return Thread.currentThread().isInterrupted() && !log.isReachedBy(this)
        ? CompletableFuture.failedFuture(new UnavailableException("interrupted while waiting"))
        : writes.propose(proposal);
  }

  /** A follower that reaches the leader has applied every committed entry. */
  private CompletableFuture<Void> barrier(Duration timeout) {
    return atLeader(timeout, () -> CompletableFuture.completedFuture(null));
  }

  /** Sends {@code request} to the leader, or fails as a member does without one. */
  <T> CompletableFuture<T> atLeader(Duration timeout, Supplier<CompletableFuture<T>> request) {
    return send(
        timeout,
        () -> {
          StoreException rejection = log.rejectionOf(this);
          return rejection == null ? request.get() : CompletableFuture.failedFuture(rejection);
        });
  }

  /** Delays {@code request} until a failover ends, or until {@code timeout}, when it then fails. */
  private <T> CompletableFuture<T> send(Duration timeout, Supplier<CompletableFuture<T>> request) {
    FailoverDispatcher threads = environment.threads();
    CompletableFuture<T> delayed =
        threads.canWait() ? threads.locked(() -> delay(timeout, request)) : null;
    return RemoteResponse.of(delayed == null ? request.get() : delayed, threads);
  }

  private <T> @Nullable CompletableFuture<T> delay(
      Duration timeout, Supplier<CompletableFuture<T>> request) {
    if (!awaitsLeader()) {
      return null;
    }
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    Ticker.Timer timer = environment.ticker().schedule(timeout, () -> due.complete(true));
    waiting.add(due);
    return due.thenCompose(_ -> {
      timer.cancel();
      return request.get();
    });
  }

  private boolean awaitsLeader() {
    return isUp && disconnection.isEmpty() && environment.threads().isFailingOver();
  }

  private void endWaits() {
    while (!waiting.isEmpty() && !awaitsLeader()) {
      waiting.remove().complete(true);
    }
  }

  Outcome apply(LogEntry entry) {
    return state.machine().apply(List.of(entry)).getFirst();
  }

  /** Keeps an entry that was committed while this node was disconnected. */
  void miss(LogEntry entry) {
    if (missed.size() == MISSED_MAX) {
      needSnapshot();
    } else if (!needsSnapshot) {
      missed.add(entry);
    }
  }

  void needSnapshot() {
    needsSnapshot = true;
    missed.clear();
  }

  /** False for a new instance that has opened in an outage. */
  boolean hasData() {
    return !needsSnapshot || state.machine().appliedIndex() > 0;
  }

  void catchUp() {
    if (needsSnapshot) {
      needsSnapshot = false;
      state.machine().loadSnapshot(Path.of("leader"));
    }
    missed.forEach(this::apply);
    missed.clear();
  }

  void disconnect(String reason) {
    disconnection = Optional.of(reason);
  }

  void reconnect() {
    disconnection = Optional.empty();
  }

  /** Why this node is disconnected; empty if it is connected. */
  Optional<String> disconnection() {
    return disconnection;
  }

  void onClusterChanged() {
    cluster.onChanged();
    endWaits();
  }

  void onNewLeader() {
    leases.announceAgain();
  }

  /** Stops first, so that closing releases nothing in the cluster. */
  void crash() {
    stop();
    store().close();
  }

  private void stop() {
    log.onStopping(() -> {
      isUp = false;
      state.host().onClosed();
      missed.clear();
      endWaits();
    });
  }

  boolean isUp() {
    return isUp;
  }

  ReplicatedStore store() {
    return Objects.requireNonNull(engine, "not started");
  }

  LocalState state() {
    return state;
  }

  NodeCluster cluster() {
    return cluster;
  }

  /** A copy of the data, also after the process has ended. */
  InMemoryStorage lastData() {
    return storage.copy();
  }
}
