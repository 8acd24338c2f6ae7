package io.replistore.raft.internal.common.context;

import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test pause a member. Everything that the member does passes this gate first: each task of
 * its threads and timers, each batch of entries that is applied, and each request of the
 * application. In production the gate is always open. A test can shut it to pause the member, or
 * end it to simulate a crash.
 *
 * <p>A step that has already begun is not stopped, so no thread holds a lock while it waits here.
 */
public final class PauseGate {
  private volatile @Nullable CountDownLatch shut;
  private volatile boolean ended;

  /** Waits until the gate is open. An interrupt does not end the wait, and its flag stays set. */
  public void pass() {
    for (CountDownLatch latch = shut; latch != null; latch = shut) {
      await(latch);
    }
  }

  private static void await(CountDownLatch latch) {
    boolean interrupted = false;
    while (latch.getCount() > 0) {
      try {
        latch.await();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  public boolean isShut() {
    return shut != null;
  }

  /** Shuts the gate, unless it has ended. */
  public synchronized void shut() {
    if (shut == null && !ended) {
      shut = new CountDownLatch(1);
    }
  }

  /** Opens the gate, so that waiting threads continue. */
  public synchronized void open() {
    CountDownLatch latch = shut;
    shut = null;
    if (latch != null) {
      latch.countDown();
    }
  }

  /**
   * Simulates a crash: opens the gate permanently, so that the member can be closed, but without
   * saving anything.
   */
  public synchronized void end() {
    ended = true;
    open();
  }

  /** Whether a crash was simulated, so that nothing may be saved or sent any more. */
  public boolean isEnded() {
    return ended;
  }
}
