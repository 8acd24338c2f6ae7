package io.replistore.raft.internal;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.engine.state.StateThreads;
import io.replistore.core.threads.DaemonThreads;
import io.replistore.core.threads.Dispatcher;
import io.replistore.core.threads.ElasticPool;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.context.GatedTicker;
import io.replistore.raft.internal.context.PauseGate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of one member, excluding jraft's. They are daemon threads named after the member,
 * which start on demand and exit when idle. All queues are bounded: by the limit on pending
 * requests, by {@link #REQUESTS_MAX} for peer requests, by the pools themselves, and by the number
 * of listeners.
 *
 * <p>Application code runs only on {@link #events}, {@link #listeners}, {@link #listenersBehind}
 * and {@link #callbacks}, which replace blocked threads.
 */
final class MemberThreads implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MemberThreads.class);

  /**
   * How many requests of other members may wait for a thread, for each of {@link #raft}, {@link
   * #serve} and {@link #urgent}.
   */
  private static final int REQUESTS_MAX = 20_000;

  private final String prefix;
  private final List<ExecutorService> pools = new ArrayList<>();
  private final PauseGate gate;
  private final GatedTicker ticker;
  private final ExecutorService completer;
  private final ElasticPool callbacks;
  private final ExecutorService calls;
  private volatile long waitsUntil = System.nanoTime();
  private final Executor raft;
  private final Executor serve;
  private final Executor urgent;
  private final ExecutorService snapshots;

  /** Runs reads that users wait for: the ranges of views, and history for lagging watchers. */
  private final ExecutorService background;

  /** Removes compacted versions, which can take much longer than any request timeout. */
  private final ExecutorService compaction;

  private final ElasticPool dispatch;
  private final ElasticPool events;

  /** Calls all other application listeners. */
  private final ElasticPool listeners;

  /** Reads history for lagging application watchers and calls them. */
  private final ElasticPool listenersBehind;

  /** Creates the pools. Their threads pass {@code gate} before each task. */
  MemberThreads(MemberId self, PauseGate gate) {
    this.gate = gate;
    prefix = "replistore-" + self + "-";
    ticker = new GatedTicker(prefix + "clock", gate);
    completer = pool("completer", 1);
    callbacks = elasticPool("callback", 2);
    calls = pool("call", 4);
    raft = rejecting(pool("rpc", 4));
    serve = rejecting(pool("serve", 4));
    urgent = rejecting(pool("urgent", 2));
    snapshots = pool("snapshot", 2);
    background = pool("background", 2);
    compaction = pool("compaction", 1);
    dispatch = elasticPool("dispatch", 2);
    events = elasticPool("events", 1);
    listeners = elasticPool("listener", 2);
    listenersBehind = elasticPool("catchup", 1);
  }

  private ElasticPool elasticPool(String name, int size) {
    return new ElasticPool(prefix + name, size, ticker, gate::pass);
  }

  private ExecutorService pool(String name, int size) {
    ExecutorService pool = DaemonThreads.pool(prefix + name, size, gate::pass);
    pools.add(pool);
    return pool;
  }

  /** An executor that rejects tasks when too many are queued or no thread can be created. */
  static Executor rejecting(ExecutorService pool) {
    Semaphore free = new Semaphore(REQUESTS_MAX);
    return task -> {
      if (!free.tryAcquire()) {
        throw new RejectedExecutionException("too many queued requests");
      }
      AtomicBoolean isTaken = new AtomicBoolean();
      try {
        pool.execute(
            () -> {
              if (isTaken.compareAndSet(false, true)) {
                try {
                  task.run();
                } finally {
                  free.release();
                }
              }
            });
      } catch (RejectedExecutionException | OutOfMemoryError e) {
        // A pool that fails to start a thread may still have queued the task for another thread.
        if (isTaken.compareAndSet(false, true)) {
          free.release();
          throw new RejectedExecutionException("no thread is available", e);
        }
      }
    };
  }

  Ticker ticker() {
    return ticker;
  }

  /** Completes the futures of proposals. */
  ExecutorService completer() {
    return completer;
  }

  /** Runs dependent actions of the futures that the application has got. */
  ExecutorService callbacks() {
    return callbacks;
  }

  /** Connects to other members and handles their responses. */
  ExecutorService calls() {
    return calls;
  }

  /** Handles the few requests and responses that must not queue behind others. */
  Executor urgent() {
    return urgent;
  }

  /** Handles incoming Raft messages that are not handled on the network thread. */
  Executor raft() {
    return raft;
  }

  /** Handles requests that other members forward for their applications. */
  Executor serve() {
    return serve;
  }

  /** Starts snapshots and reads their files, which may take minutes. */
  ExecutorService snapshots() {
    return snapshots;
  }

  /** Runs the library's own change handlers, for views, locks and sessions. */
  ElasticPool dispatch() {
    return dispatch;
  }

  /** Calls listeners of leadership, membership and health: one at a time, unless one blocks. */
  ElasticPool events() {
    return events;
  }

  /** The threads that this member's local state needs. */
  StateThreads ofState() {
    return new StateThreads(
        Dispatcher.on(dispatch), background, compaction, listeners, listenersBehind);
  }

  private Stream<ElasticPool> elastic() {
    return Stream.of(events, listeners, listenersBehind, callbacks, dispatch);
  }

  /** Marks the start of closing: the time limit for running application callbacks starts now. */
  void beginClosing() {
    waitsUntil = System.nanoTime() + ElasticPool.CLOSE_WAIT.toNanos();
  }

  /**
   * Stops all threads. Queued tasks still run; after a time limit, only the application's do. When
   * called from one of these threads, does not wait for that thread's pool.
   */
  @Override
  public void close() {
    ticker.close();
    elastic().forEach(pool -> pool.close(waitsUntil));
    pools.forEach(ExecutorService::shutdown);
    boolean interrupted = Thread.interrupted();
    long end = System.nanoTime() + DaemonThreads.CLOSE_WAIT.toNanos();
    for (ExecutorService pool : pools) {
      // An application callback may close its own store; its thread exits when it returns.
      if (!DaemonThreads.isInside(pool)) {
        interrupted |= !await(pool, end - System.nanoTime());
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether the caller is one of these threads, for which {@link #close} must not wait. */
  boolean isInside() {
    return pools.stream().anyMatch(DaemonThreads::isInside)
        || elastic().anyMatch(ElasticPool::isInside);
  }

  /** Returns false if this thread was interrupted. */
  private boolean await(ExecutorService pool, long nanos) {
    try {
      if (!pool.awaitTermination(Math.max(nanos, 0), TimeUnit.NANOSECONDS)) {
        log.warn("an application callback is still running after close threads={}", prefix);
        pool.shutdownNow();
      }
      return true;
    } catch (InterruptedException e) {
      pool.shutdownNow();
      return false;
    }
  }
}
