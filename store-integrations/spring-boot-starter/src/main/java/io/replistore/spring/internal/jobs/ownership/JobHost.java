package io.replistore.spring.internal.jobs.ownership;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.util.DaemonThreadFactory;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The instance on which jobs run: its store, its name, whether it can work, and the threads that
 * manage the jobs. The jobs themselves run on the application's threads. Thread-safe.
 */
public final class JobHost {
  private static final Logger log = LoggerFactory.getLogger(JobHost.class);

  /** How long calls wait for an undecided owner, unless the session TTL needs more. */
  private static final Duration UNDECIDED_WAIT = Duration.ofSeconds(30);

  private final ReplicatedStore store;
  private final CandidateName self;
  private final ApplicationEventPublisher events;
  private final Duration undecidedWait;
  private final Fitness fitness = new Fitness();
  private final Queue<Runnable> closers = new ConcurrentLinkedQueue<>();

  private final DaemonThreadFactory loopThread = DaemonThreadFactory.named("replistore-jobs");
  private final ScheduledThreadPoolExecutor loop =
      new ScheduledThreadPoolExecutor(1, loopThread, new ThreadPoolExecutor.DiscardPolicy());

  /** Never shut down, because a run can return after the close. Its threads end when idle. */
  private final Executor blocking =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          DaemonThreadFactory.numbered("replistore-jobs-io-"));

  public JobHost(ReplicatedStore store, ApplicationEventPublisher events, Duration undecidedWait) {
    this.store = store;
    this.self = new CandidateName(store);
    this.events = events;
    this.undecidedWait = undecidedWait;
    loop.setRemoveOnCancelPolicy(true);
    loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    loop.setKeepAliveTime(1, TimeUnit.MINUTES);
    loop.allowCoreThreadTimeOut(true);
  }

  /** At least twice the session TTL, so that the key of a killed process expires within it. */
  public static Duration undecidedWaitFor(Duration sessionTtl) {
    Duration twice = sessionTtl.multipliedBy(2);
    return twice.compareTo(UNDECIDED_WAIT) > 0 ? twice : UNDECIDED_WAIT;
  }

  public ReplicatedStore store() {
    return store;
  }

  public String name() {
    return self.value();
  }

  ApplicationEventPublisher events() {
    return events;
  }

  /** How long a run waits while no instance is known to own it. */
  public Duration undecidedWait() {
    return undecidedWait;
  }

  public Fitness fitness() {
    return fitness;
  }

  /** Runs {@code task} on the loop: one thread, in order. It must not block. */
  public void post(Runnable task) {
    after(Duration.ZERO, task);
  }

  /** As {@link #post}, after a delay. Returns what cancels it. */
  public Subscription after(Duration delay, Runnable task) {
    Future<?> timer =
        loop.schedule(
            () -> runLogged(task), TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
    return () -> timer.cancel(false);
  }

  boolean isOnLoop() {
    return loopThread.isInside();
  }

  /** Runs a task that may wait for the store. */
  public void offload(Runnable task) {
    blocking.execute(() -> runLogged(task));
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      log.error("unexpected failure while managing jobs", e);
    }
  }

  public boolean isClosed() {
    return loop.isShutdown();
  }

  /** Calls {@code closer} when this instance has left all elections and groups. */
  public void onClose(Runnable closer) {
    closers.add(closer);
  }

  /** Discards the timers. Idempotent. */
  public void close() {
    loop.shutdown();
    for (Runnable closer = closers.poll(); closer != null; closer = closers.poll()) {
      closer.run();
    }
    self.release();
  }
}
