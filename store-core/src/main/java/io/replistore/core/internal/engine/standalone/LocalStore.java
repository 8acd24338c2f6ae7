package io.replistore.core.internal.engine.standalone;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.LocalMetrics;
import io.replistore.core.internal.engine.StoreEngine;
import io.replistore.core.internal.engine.WritePath;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LessorAuthority;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.state.LessorListener;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.LessorOptions;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A single-member store without replication: proposals are applied immediately. */
public final class LocalStore {
  private static final MemberId SELF = MemberId.of("local");
  private static final long CACHE_BYTES_MAX = 16L << 20;

  /** Long, because there is no next leader, and a test may advance its clock by years. */
  private static final Duration CLOCK_INTERVAL = Duration.ofMinutes(5);

  private static final ReadBarrier NO_BARRIER = timeout -> CompletableFuture.completedFuture(null);

  private final Closer closer = new Closer();
  private final CallerRunsDispatcher inline;
  private final Optional<StoreThreads> threads;
  private final Lessor lessor;
  private final LocalState state;
  private final LocalLog log;
  private final StoreEngine engine;

  private LocalStore(
      OrderedStorage storage,
      StoreSettings settings,
      Optional<Ticker> given,
      AutoCompaction autoCompaction) {
    StoreLimits limits = settings.limits();
    MemoryBudget memory = settings.memory();
    ThreadFailures failures = ThreadFailures.current();
    try {
      threads =
          given.isPresent()
              ? Optional.empty()
              : Optional.of(new StoreThreads("replistore-", 1, () -> {}));
      Ticker clock = given.orElseGet(() -> threads.orElseThrow().ticker());
      closer.add(() -> threads.ifPresent(StoreThreads::close));
      inline = new CallerRunsDispatcher(clock);
      closer.add(inline::settle);
      StateThreads ofState = threads.map(StoreThreads::ofState).orElseGet(inline::ofState);
      Ticker ticker = new SettlingTicker(clock, ofState.dispatcher());
      // With a manual clock the smallest tick costs nothing, and leases expire exactly on time.
      LessorOptions options =
          LessorOptions.DEFAULT
              .withExpireIdsMax(limits.leasesPerExpiryMax())
              .withClock(CLOCK_INTERVAL, memory.renewedLeases());
      options = given.isPresent() ? options.withTick(Duration.ofMillis(1)) : options;
      lessor = new Lessor(ticker, this::propose, options);
      state =
          new LocalState(
              SELF,
              limits,
              storage,
              memory.withCacheBytes(Math.min(memory.cacheBytes(), CACHE_BYTES_MAX)),
              ticker,
              ofState,
              new LessorListener(lessor),
              new StandaloneHost());
      closer.add(state::close);
      log = new LocalLog(state, lessor::timeNanos, inline);
      // Runs before the watchers end: closing waits for running listeners, and any writes they make
      // meanwhile are rejected immediately instead of blocking.
      closer.add(log::stop);
      closer.add(lessor::close);
      lessor.promote(
          action -> LessorListener.forEachTracked(state, action),
          Duration.ZERO,
          LessorListener.clockOf(state, LocalLog.TERM, Duration.ZERO));
      Replication replication = newReplication();
      long heapBytes = storage instanceof InMemoryStorage ? MemoryBudget.inMemoryBytes() : 0;
      WritePath writes =
          new WritePath(
              state,
              replication,
              autoCompaction,
              heapBytes,
              lessor::isInCharge,
              settings.requestTimeout());
      closer.add(writes::close);
      closer.add(() -> threads.ifPresent(StoreThreads::beginClosing));
      engine = newEngine(replication, writes, settings);
      closer.add(failures::close);
      failures.stopBy(error -> state.onStopped());
    } catch (RuntimeException | Error e) {
      closer.run();
      throw e;
    }
  }

  /**
   * Opens a store on {@code storage} and takes ownership of it.
   *
   * @param ticker the time source; if the caller supplies one, the store has no threads
   */
  public static ReplicatedStore open(
      OrderedStorage storage, StoreLimits limits, Optional<Ticker> ticker) {
    return open(storage, limits, ticker, AutoCompaction.off(), MemoryBudget.onHeap());
  }

  /** Opens a store with automatic compaction and a memory budget. */
  public static ReplicatedStore open(
      OrderedStorage storage,
      StoreLimits limits,
      Optional<Ticker> ticker,
      AutoCompaction autoCompaction,
      MemoryBudget memory) {
    return open(storage, new StoreSettings(limits, memory), ticker, autoCompaction);
  }

  /** Opens a store with all options. */
  public static ReplicatedStore open(
      OrderedStorage storage,
      StoreSettings settings,
      Optional<Ticker> ticker,
      AutoCompaction autoCompaction) {
    return new ThreadFailures()
        .whileOpening(() -> new LocalStore(storage, settings, ticker, autoCompaction).engine);
  }

  private Replication newReplication() {
    Executor listeners =
        threads.<Executor>map(StoreThreads::events).orElse(state.threads()::callListener);
    LeaseAuthority leases =
        new LessorAuthority(state, lessor, () -> new Term(LocalLog.TERM), this::runAndSettle);
    return new Replication(
        log, NO_BARRIER, () -> leases, new SingleMemberCluster(state, listeners));
  }

  private StoreEngine newEngine(Replication replication, Proposer writes, StoreSettings settings) {
    Executor callbacks =
        threads.<Executor>map(StoreThreads::callbacks).orElseGet(inline::callbacks);
    StoreEngine.Metrics metrics = new LocalMetrics(state, log::pendingCount);
    return new StoreEngine(
        state,
        settings,
        new StoreEngine.Dependencies(
            replication,
            writes,
            writes,
            () -> metrics,
            callbacks,
            state.threads()::dispatch,
            closer::run,
            () -> threads.map(StoreThreads::isInside).orElse(false)));
  }

  /** Listeners are called afterwards: a renewal by one of them would wait for this proposal. */
  private CompletableFuture<Outcome> propose(Command command) {
    return log.proposeQuietly(command, null);
  }

  private void runAndSettle(Runnable task) {
    task.run();
    inline.settle();
  }
}
