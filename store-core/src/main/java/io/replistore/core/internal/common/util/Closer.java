package io.replistore.core.internal.common.util;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The steps that close everything that was opened. They run in reverse order, each exactly once,
 * even if others throw.
 */
public final class Closer {
  private static final Log log = Slf4jLog.of(Closer.class);

  private final Deque<Runnable> steps = new ArrayDeque<>();

  /** Adds the step that closes what was just opened. */
  public void add(Runnable step) {
    steps.push(step);
  }

  /**
   * Runs all steps. An interrupt does not affect the remaining steps, and its flag is preserved.
   */
  public void run() {
    boolean interrupted = false;
    for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
      interrupted |= Thread.interrupted();
      try {
        step.run();
      } catch (RuntimeException | Error e) {
        log.error("failed to close a component of the store", e);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
