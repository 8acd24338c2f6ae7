package io.replistore.core.internal.store.watch;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.IntSupplier;

/** Makes the closing thread wait for the last calls of all listeners. */
final class ShutdownDrain {
  /** How long closing waits for listeners that are running. */
  static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private static final Log log = Slf4jLog.of(ShutdownDrain.class);

  /** How often the closing thread checks whether the dispatcher has dropped a task. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Lock lock;
  private final IntSupplier left;
  private final Condition drained;

  /** {@code left} supplies the number of remaining watchers and is called under {@code lock}. */
  ShutdownDrain(Lock lock, IntSupplier left) {
    this.lock = lock;
    this.left = left;
    this.drained = lock.newCondition();
  }

  /** Wakes the closing thread after the last call has returned. */
  void signalDrained() {
    lock.lock();
    try {
      drained.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until all calls have returned, for at most {@link #WAIT_MAX}. Uninterruptible; the
   * interrupt flag is preserved.
   *
   * @param runTasks runs the calls that no other thread will run
   * @param endless the number of calls that cannot return before this method does
   */
  void await(Runnable runTasks, IntSupplier endless) {
    boolean interrupted = false;
    long nanosLeft = WAIT_MAX.toNanos();
    while (true) {
      runTasks.run();
      int endlessCount = endless.getAsInt();
      lock.lock();
      try {
        if (left.getAsInt() <= endlessCount) {
          break;
        }
        if (nanosLeft <= 0) {
          log.warn(
              "timed out waiting for a watch listener; closing the store while it is still running");
          break;
        }
        // Wait for a limited time only, because a dispatcher that was shut down may have dropped
        // its tasks.
        nanosLeft -= RECHECK_NANOS - Math.max(0, drained.awaitNanos(RECHECK_NANOS));
      } catch (InterruptedException e) {
        interrupted = true;
      } finally {
        lock.unlock();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
