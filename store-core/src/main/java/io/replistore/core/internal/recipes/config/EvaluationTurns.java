package io.replistore.core.internal.recipes.config;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A write wakes both the view's listener and the callers that await it. They take turns, so that
 * only the first one passes the new content to the reader.
 */
final class EvaluationTurns {
  /** The reader is application code, which may hang, or need a lock of the waiting thread. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);

  private final ReentrantLock turn = new ReentrantLock();

  /** {@code evaluation} must be correct without its turn too. */
  void run(Runnable evaluation) {
    boolean hasTurn = false;
    try {
      hasTurn = turn.tryLock(WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    try {
      evaluation.run();
    } finally {
      if (hasTurn) {
        turn.unlock();
      }
    }
  }
}
