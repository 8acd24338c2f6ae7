package io.replistore.raft.internal.common.context;

import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.internal.common.threads.ScopedTicker;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The threads of one incarnation of a member's Raft node, excluding jraft's. A repair replaces
 * them, while the {@link StoreThreads} stay. They run no application code. All queues are bounded:
 * by the limit on pending requests, by {@link #REQUESTS_MAX} for peer requests, or by the pools
 * themselves.
 */
public final class RaftThreads implements AutoCloseable {
  /**
   * How many requests of other members may wait for a thread, for each of {@link #raft}, {@link
   * #serve}, {@link #urgent} and {@link #admin}.
   */
  private static final int REQUESTS_MAX = 20_000;

  private final List<ExecutorService> pools = new ArrayList<>();
  private final List<Procedures> procedures = new ArrayList<>();
  private final ScopedTicker ticker;
  private final ExecutorService completer;
  private final ExecutorService calls;
  private final Executor raft;
  private final Executor serve;
  private final Executor urgent;
  private final ExecutorService snapshots;
  private final Executor control;
  private final Executor space;
  private final Procedures admin;
  private final Procedures memberChanges;
  private final Procedures checks;

  /** Creates the pools, whose threads pass {@code gate} before each task. Owns {@code ticker}. */
  public RaftThreads(String prefix, ScopedTicker ticker, PauseGate gate) {
    this.ticker = ticker;
    completer = pool(prefix + "completer", 1, gate);
    calls = pool(prefix + "call", 4, gate);
    raft = rejecting(pool(prefix + "rpc", 4, gate));
    serve = rejecting(pool(prefix + "serve", 4, gate));
    urgent = rejecting(pool(prefix + "urgent", 2, gate));
    snapshots = pool(prefix + "snapshot", 2, gate);
    control = pool(prefix + "control", 1, gate);
    space = pool(prefix + "space", 2, gate);
    admin = procedures(rejecting(pool(prefix + "admin", 8, gate)), gate);
    memberChanges = procedures(pool(prefix + "member-change", 1, gate), gate);
    checks = procedures(pool(prefix + "check", 1, gate), gate);
  }

  private Procedures procedures(Executor threads, PauseGate gate) {
    Procedures created = new Procedures(threads, ticker, gate);
    procedures.add(created);
    return created;
  }

  private ExecutorService pool(String name, int size, PauseGate gate) {
    ExecutorService pool = DaemonThreads.pool(name, size, gate::pass);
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
        pool.execute(() -> {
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

  public Ticker ticker() {
    return ticker;
  }

  /** Completes the futures of proposals. */
  public ExecutorService completer() {
    return completer;
  }

  /** Connects to other members and handles their responses. */
  public ExecutorService calls() {
    return calls;
  }

  /** Handles the few requests and responses that must not queue behind others. */
  public Executor urgent() {
    return urgent;
  }

  /** Handles incoming Raft messages that are not handled on the network thread. */
  public Executor raft() {
    return raft;
  }

  /** Handles requests that other members forward for their applications. */
  public Executor serve() {
    return serve;
  }

  /** Measures and reclaims disk space. */
  public Executor space() {
    return space;
  }

  /** Runs the control loop. */
  public Executor control() {
    return control;
  }

  /** Handles requests to change the members or to finalize an upgrade. */
  public Procedures admin() {
    return admin;
  }

  /** Completes membership changes. A thread of its own, because {@link #admin} waits for it. */
  public Procedures memberChanges() {
    return memberChanges;
  }

  /** Coordinates the corruption check, which may take hours. */
  public Procedures checks() {
    return checks;
  }

  /** Ends the waits of all procedures, before the components that they use are closed. */
  public void closeProcedures() {
    procedures.forEach(Procedures::close);
  }

  /** Starts snapshots and reads their files, which may take minutes. */
  public ExecutorService snapshots() {
    return snapshots;
  }

  /** Whether the caller is one of these threads, for which {@link #close} must not wait. */
  public boolean isInside() {
    return pools.stream().anyMatch(DaemonThreads::isInside);
  }

  /** Cancels the timers and stops all threads. Queued tasks still run, within a time limit. */
  @Override
  public void close() {
    closeProcedures();
    ticker.close();
    DaemonThreads.closeAll(pools);
  }
}
