package io.replistore.core.engine;

import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/**
 * Closes something exactly once. Later calls also return only when the closing is complete, except
 * on a thread that the closing itself may be waiting for.
 */
final class CloseOnce {
  private final CountDownLatch done = new CountDownLatch(1);
  private final Runnable action;
  private final BooleanSupplier isWaitedFor;

  /** Guarded by this. */
  private boolean begun;

  /** The thread that runs the action. The action may call {@link #run} again. Guarded by this. */
  private Thread closer = Thread.currentThread();

  /**
   * Wraps a close action.
   *
   * @param action called once
   * @param isWaitedFor whether the calling thread is one that {@code action} may wait for
   */
  CloseOnce(Runnable action, BooleanSupplier isWaitedFor) {
    this.action = action;
    this.isWaitedFor = isWaitedFor;
  }

  /** Whether closing has started. */
  synchronized boolean hasBegun() {
    return begun;
  }

  /**
   * Closes, or waits until another thread has done so. An interrupt does not end the wait, and its
   * flag stays set.
   */
  void run() {
    if (begin()) {
      try {
        action.run();
      } finally {
        done.countDown();
      }
    } else if (!isCloser() && !isWaitedFor.getAsBoolean()) {
      awaitDone();
    }
  }

  private synchronized boolean begin() {
    if (begun) {
      return false;
    }
    begun = true;
    closer = Thread.currentThread();
    return true;
  }

  private synchronized boolean isCloser() {
    return closer == Thread.currentThread();
  }

  private void awaitDone() {
    boolean interrupted = false;
    while (true) {
      try {
        done.await();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
