package io.replistore.raft.internal.io.jraft.timer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Scheduler;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.timer.Timeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.timer.Timer;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.timer.TimerTask;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the timers of one Raft node, whose tasks pass a {@link PauseGate}. By default jraft uses one
 * thread per timer, each waking up every millisecond. Here all timeouts share one thread, because
 * they need the node's lock anyway. Heartbeats must not wait for that lock, so they have a second
 * thread.
 *
 * <p>A timeout means that another member was silent for too long. If the timeout itself fires late,
 * because this member was paused or the machine is busy, that member's messages may still be
 * waiting to be read. So a late timeout is postponed once, by half its duration.
 */
public final class RaftTimers implements Timer, Scheduler, AutoCloseable {
  /** A timeout is late if it is overdue by its duration divided by this. */
  private static final int LATE_PART = 4;

  /** The timers for the node that is starting on this thread, where jraft creates its timers. */
  private static final ScopedValue<RaftTimers> CURRENT = ScopedValue.newInstance();

  private final ScheduledThreadPoolExecutor executor;
  private final ScheduledThreadPoolExecutor heartbeatThread;
  private final HeartbeatTimer heartbeats;
  private final ThreadFailures failures = ThreadFailures.current();
  private final PauseGate gate;
  private final LongSupplier clock;

  /** Opens when the node that is being started has started. */
  private volatile CountDownLatch started = new CountDownLatch(0);

  /** Decides what to do with the periodic heartbeats. */
  public interface HeartbeatSender {
    Duration interval();

    /** Called on the heartbeat thread; must not block. */
    void onDue(List<Replicator.Heartbeat> heartbeats);

    /** Heartbeats may have been lost, and nothing would schedule them again. */
    void onFailure(Error cause);
  }

  public RaftTimers(String threadPrefix, PauseGate gate, HeartbeatSender sender) {
    this(threadPrefix, gate, sender, System::nanoTime);
  }

  /** Creates timers that use {@code clock} to detect late timeouts. */
  RaftTimers(String threadPrefix, PauseGate gate, HeartbeatSender sender, LongSupplier clock) {
    this.gate = gate;
    this.clock = clock;
    executor = oneThread(threadPrefix + "raft-timer");
    heartbeatThread = oneThread(threadPrefix + "heartbeat");
    heartbeats = new HeartbeatTimer(heartbeatThread, gated(() -> {}), sender);
    // Now, because a thread may not be available when this member becomes the leader.
    heartbeatThread.prestartCoreThread();
  }

  private static ScheduledThreadPoolExecutor oneThread(String name) {
    ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(
            1,
            DaemonThreadFactory.named(name),
            // The node is being closed, so its tasks are no longer needed.
            new ThreadPoolExecutor.DiscardPolicy());
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return executor;
  }

  /**
   * Runs {@code start}, which starts a node that uses these timers. Tasks that become due wait
   * until it has started: a single node starts an election as its last startup step, and fails if a
   * timer has already started one.
   */
  public boolean use(BooleanSupplier start) {
    CountDownLatch end = new CountDownLatch(1);
    started = end;
    try {
      return ScopedValue.where(CURRENT, this).call(start::getAsBoolean);
    } finally {
      end.countDown();
    }
  }

  /** The timers for the node that is being started on this thread. */
  static @Nullable RaftTimers current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  private Runnable gated(Runnable task) {
    return failures.guard(() -> {
      if (awaitStarted()) {
        gate.pass();
        task.run();
      }
    });
  }

  /** Returns false if the timers are being closed. */
  private boolean awaitStarted() {
    try {
      started.await();
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
    OneTimeout timeout = new OneTimeout(task, unit.toNanos(delay));
    timeout.begin();
    return timeout;
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
    if (command instanceof Replicator.Heartbeat heartbeat) {
      return heartbeats.add(heartbeat);
    }
    return executor.schedule(gated(command), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable command, long initialDelay, long period, TimeUnit unit) {
    return executor.scheduleAtFixedRate(gated(command), initialDelay, period, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable command, long initialDelay, long delay, TimeUnit unit) {
    return executor.scheduleWithFixedDelay(gated(command), initialDelay, delay, unit);
  }

  /** Does nothing: the node stops one of its timers, but its others still need the threads. */
  @Override
  public Set<Timeout> stop() {
    return Set.of();
  }

  /** As {@link #stop}. */
  @Override
  public void shutdown() {
    // The node has already cancelled its tasks.
  }

  /** Stops the threads and waits for running tasks. */
  @Override
  public void close() {
    DaemonThreads.closeAll(List.of(executor, heartbeatThread));
  }

  private final class OneTimeout implements Timeout, Runnable {
    private final TimerTask task;
    private final long nanos;
    private final long dueAt;
    private volatile boolean expired;

    @GuardedBy("this")
    private @Nullable ScheduledFuture<?> future;

    @GuardedBy("this")
    private boolean isSecond;

    OneTimeout(TimerTask task, long nanos) {
      this.task = task;
      this.nanos = nanos;
      this.dueAt = clock.getAsLong() + nanos;
    }

    synchronized void begin() {
      future = executor.schedule(gated(this), nanos, TimeUnit.NANOSECONDS);
    }

    /** Whether the timeout fired late; if so, reschedules it unless it was cancelled meanwhile. */
    private synchronized boolean isPostponed() {
      if (isSecond || clock.getAsLong() - dueAt < nanos / LATE_PART) {
        return false;
      }
      isSecond = true;
      if (!isCancelled()) {
        future = executor.schedule(gated(this), nanos / 2, TimeUnit.NANOSECONDS);
      }
      return true;
    }

    @Override
    public void run() {
      if (isPostponed()) {
        return;
      }
      expired = true;
      try {
        task.run(this);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public Timer timer() {
      return RaftTimers.this;
    }

    @Override
    public TimerTask task() {
      return task;
    }

    @Override
    public boolean isExpired() {
      return expired;
    }

    @Override
    public synchronized boolean isCancelled() {
      return future != null && future.isCancelled();
    }

    @Override
    public synchronized boolean cancel() {
      return future != null && future.cancel(false);
    }
  }
}
