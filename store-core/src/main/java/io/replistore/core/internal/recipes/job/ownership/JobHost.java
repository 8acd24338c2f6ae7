package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.Upkeep;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The instance on which jobs run: its store, its name, whether it can work, and the loop that
 * manages the jobs. The jobs themselves run on other threads. Thread-safe.
 */
public final class JobHost {
  private static final Log log = Slf4jLog.of(JobHost.class);

  /** A wall clock is compared with the monotonic one at least this often. */
  public static final Duration CLOCK_CHECK = Duration.ofSeconds(5);

  /** How long calls wait for an undecided owner, unless the session TTL needs more. */
  private static final Duration UNDECIDED_WAIT = Duration.ofSeconds(30);

  private final JobSite site;
  private final JobThreads threads;
  private final CandidateName self;
  private final ElectionEvents events;
  private final Duration undecidedWait;
  private final RecipeLoop loop;
  private final Fitness fitness;
  private final Set<Delayed> timers = ConcurrentHashMap.newKeySet();
  private final Queue<Supplier<CompletableFuture<?>>> closers = new ConcurrentLinkedQueue<>();
  private final InstantSource clock = this::now;
  private final ClockWatch clockWatch = new ClockWatch(this);
  private volatile boolean isClosed;

  public JobHost(JobSite site, JobThreads threads, ElectionEvents events, Duration undecidedWait) {
    this.site = site;
    this.threads = threads;
    this.self = new CandidateName(site);
    this.events = events;
    this.undecidedWait = undecidedWait;
    this.fitness = new Fitness(newStatus("the runner of", "scheduled jobs"));
    this.loop =
        new RecipeLoop(
            threads.loop(),
            threads.ticker(),
            newStatus("the loop of", "scheduled jobs"),
            new PostedTasks());
  }

  /** Jobs are independent, so each posts its own steps, and retries with {@link #retry}. */
  private static final class PostedTasks implements RecipeLoop.Recipe {
    @Override
    public void step() {}

    @Override
    public void onStopped(StoreException cause) {}
  }

  /** At least twice the session TTL, so that the key of a killed process expires within it. */
  public static Duration undecidedWaitFor(Duration sessionTtl) {
    Duration twice = sessionTtl.multipliedBy(2);
    return twice.compareTo(UNDECIDED_WAIT) > 0 ? twice : UNDECIDED_WAIT;
  }

  /** Its futures complete on threads that the application cannot block. */
  public RecipeStore store() {
    return site.store();
  }

  SessionRecipes recipes() {
    return site.recipes();
  }

  /** Without threads, a job's failed assertion is thrown by the call that advances the clock. */
  void onJobFailed(Throwable failure) {
    if (!threads.isInline() && site.recipes() instanceof SessionSource.Provider own) {
      own.sessions().registry().assertions().add(failure);
    }
  }

  /** A new entry for the store's health. */
  public BlockedRecipes.Status newStatus(String kind, String name) {
    return site.blocked().add(kind, name);
  }

  /** Registers a live view of the IDs of this host's jobs, until the host closes. */
  public void declare(Set<String> ids) {
    site.declared().add(this, ids);
  }

  public String name() {
    return self.value();
  }

  ElectionEvents events() {
    return events;
  }

  /** How long a run waits while no instance is known to own it. */
  public Duration undecidedWait() {
    return undecidedWait;
  }

  /** The TTL of this host's sessions. If the store hides it, an upper bound. */
  public Duration sessionTtl() {
    if (!(site.recipes() instanceof SessionSource.Provider own)) {
      return undecidedWait.dividedBy(2);
    }
    return own.sessions() instanceof BoundSession bound
        ? bound.sessionLease().ttl()
        : own.sessions().registry().defaults().ttl();
  }

  public Fitness fitness() {
    return fitness;
  }

  public JobThreads threads() {
    return threads;
  }

  /** The monotonic clock. */
  public long nanos() {
    return threads.ticker().nanos();
  }

  /** The wall clock. */
  public Instant now() {
    Instant now = Instant.ofEpochMilli(threads.ticker().epochMillis());
    // Otherwise a timer could end just after the due time to which a test advances its clock.
    return threads.isInline() ? now.plusNanos(Math.floorMod(nanos(), 1_000_000L)) : now;
  }

  /** The same object for all jobs, so that it is checked once. */
  public InstantSource clock() {
    return clock;
  }

  /** Runs {@code task} on the loop, after the tasks that were posted before. It must not block. */
  public void post(Runnable task) {
    loop.post(() -> runLogged(task));
  }

  /** As {@link #post}, after a delay. Returns what cancels it. */
  public Subscription after(Duration delay, Runnable task) {
    Delayed delayed = new Delayed(task);
    return schedule(delay, delayed, () -> post(delayed));
  }

  /**
   * As {@link #after}, for a task that repeats at {@code interval}, and finds nothing to do before
   * the monotonic time {@code idleUntil}; see {@link Upkeep}.
   */
  public Subscription poll(Duration interval, LongSupplier idleUntil, Runnable task) {
    Delayed delayed = new Delayed(task);
    return schedule(interval, delayed, new Poll(interval, idleUntil, () -> post(delayed)));
  }

  private record Poll(Duration interval, LongSupplier idleUntil, Runnable task) implements Upkeep {
    @Override
    public void run() {
      task.run();
    }

    @Override
    public long intervalNanos() {
      return interval.toNanos();
    }

    @Override
    public long idleUntilNanos() {
      return idleUntil.getAsLong();
    }
  }

  /**
   * Calls {@code wake}, which must only post, when {@code wallClock} shows {@code time}, or soon
   * after that clock was set. Call this, and close the result, on the loop.
   */
  public Subscription sleepUntil(InstantSource wallClock, Instant time, Runnable wake) {
    Subscription watch = clockWatch.add(wallClock, wake);
    Subscription timer = after(Duration.between(wallClock.instant(), time), wake);
    return () -> {
      timer.close();
      watch.close();
    };
  }

  private Subscription schedule(Duration delay, Delayed delayed, Runnable onDue) {
    timers.add(delayed);
    delayed.timer = threads.ticker().schedule(delay, onDue);
    if (isClosed) {
      delayed.close();
    }
    return delayed;
  }

  /** Does not run once it is closed, even if its timer has already posted it. */
  private final class Delayed implements Runnable, Subscription {
    private final Runnable task;
    volatile Ticker.Timer timer = () -> {};

    Delayed(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (timers.remove(this)) {
        task.run();
      }
    }

    @Override
    public void close() {
      timers.remove(this);
      timer.cancel();
    }
  }

  /**
   * Makes a request until it succeeds or this host closes. The first attempt starts on the caller's
   * thread; all else runs on the loop, where the result completes.
   *
   * @param pause the delay before the next attempt; empty if the result is to fail with that cause
   */
  public <T> CompletableFuture<T> retry(
      Supplier<CompletableFuture<T>> request, Function<Throwable, Optional<Duration>> pause) {
    CompletableFuture<T> result = new CompletableFuture<>();
    attempt(request, pause, result);
    return result;
  }

  private <T> void attempt(
      Supplier<CompletableFuture<T>> request,
      Function<Throwable, Optional<Duration>> pause,
      CompletableFuture<T> result) {
    var _ =
        Futures.of(request)
            .whenCompleteAsync(
                (value, failure) -> {
                  if (failure == null) {
                    result.complete(value);
                    return;
                  }
                  Throwable cause = Futures.cause(failure);
                  pause
                      .apply(cause)
                      .ifPresentOrElse(
                          delay -> after(delay, () -> attempt(request, pause, result)),
                          () -> result.completeExceptionally(cause));
                },
                this::post);
  }

  /** Runs a task that may wait for the store. */
  public void offload(Runnable task) {
    threads.blocking().execute(() -> runLogged(task));
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      log.error("unexpected failure while managing jobs", e);
    }
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Calls {@code closer} when this instance has left all elections and groups. */
  public Subscription onClose(Runnable closer) {
    return onCloseAwait(() -> {
      closer.run();
      return CompletableFuture.completedFuture(null);
    });
  }

  /** As {@link #onClose}, for a last request to the store. */
  public Subscription onCloseAwait(Supplier<CompletableFuture<?>> closer) {
    closers.add(closer);
    return () -> closers.remove(closer);
  }

  /** Discards the timers. Idempotent. The result completes with the last request to the store. */
  public CompletableFuture<Void> close() {
    isClosed = true;
    site.declared().remove(this);
    timers.forEach(Delayed::close);
    loop.post(loop::end);
    threads.onClose().run();
    fitness.close();
    List<CompletableFuture<?>> requests = new ArrayList<>();
    for (var closer = closers.poll(); closer != null; closer = closers.poll()) {
      requests.add(closer.get());
    }
    self.release();
    return CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new));
  }
}
