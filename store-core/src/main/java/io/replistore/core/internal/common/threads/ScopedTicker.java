package io.replistore.core.internal.common.threads;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A view of a clock for one owner, whose tasks end when it closes the view. Owners with different
 * lifetimes thus share one timer thread.
 */
public final class ScopedTicker implements Ticker, AutoCloseable {
  private final Ticker clock;
  private final Runnable gate;

  /** Held while a task runs. */
  private final ReentrantLock running = new ReentrantLock();

  private volatile boolean closed;

  /**
   * Creates a view of {@code clock}.
   *
   * @param gate called before each task; while it blocks, time advances and due tasks run late, as
   *     in a paused process
   */
  public ScopedTicker(Ticker clock, Runnable gate) {
    this.clock = clock;
    this.gate = gate;
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public long epochMillis() {
    return clock.epochMillis();
  }

  /** {@inheritDoc} After {@link #close}, tasks are accepted but never run. */
  @Override
  public Timer schedule(Duration delay, Runnable task) {
    return closed ? () -> {} : clock.schedule(delay, () -> run(task));
  }

  private void run(Runnable task) {
    gate.run();
    running.lock();
    try {
      if (!closed) {
        task.run();
      }
    } finally {
      running.unlock();
    }
  }

  /** Drops the tasks that have not begun. Waits for a running task, unless that is the caller. */
  @Override
  @SuppressWarnings("LockNotBeforeTry") // Taking the lock is the wait.
  public void close() {
    closed = true; // first, or tasks that keep coming could starve this thread of the lock
    running.lock();
    running.unlock();
  }
}
