package io.replistore.core.watch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the closing thread wait for the last calls of all listeners. */
final class LastCalls {
  /** How long closing waits for listeners that are running. */
  static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(LastCalls.class);

  /** How often the closing thread checks whether the dispatcher has dropped a task. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Lock lock;
  private final IntSupplier left;
  private final Condition over;

  /** Asks how many are {@code left} while it holds {@code lock}. */
  LastCalls(Lock lock, IntSupplier left) {
    this.lock = lock;
    this.left = left;
    this.over = lock.newCondition();
  }

  /** Wakes the closing thread, because all calls are over. */
  void signalOver() {
    lock.lock();
    try {
      over.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until all calls are over, at most for {@link #WAIT_MAX}. An interrupt does not end the
   * wait, and its flag stays set.
   *
   * @param takeTurns makes the calls that no other thread makes
   * @param endless how many calls cannot end before this returns
   */
  void await(Runnable takeTurns, IntSupplier endless) {
    boolean interrupted = false;
    long nanosLeft = WAIT_MAX.toNanos();
    while (true) {
      takeTurns.run();
      int endlessCount = endless.getAsInt();
      lock.lock();
      try {
        if (left.getAsInt() <= endlessCount) {
          break;
        }
        if (nanosLeft <= 0) {
          log.warn("closing goes on while a watch listener is still running");
          break;
        }
        // Wait for a limited time only, because a dispatcher that was shut down may have dropped
        // its tasks.
        nanosLeft -= RECHECK_NANOS - Math.max(0, over.awaitNanos(RECHECK_NANOS));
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
