package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;

/**
 * Runs tasks inline, but first fails a number of times, like a pool that cannot create a thread.
 */
public final class StarvedExecutor implements Executor {
  private int failures;

  /** Thread creation fails for the next {@code count} tasks. */
  public void failNext(int count) {
    failures = count;
  }

  @Override
  public void execute(Runnable task) {
    if (failures > 0) {
      failures--;
      throw new OutOfMemoryError("unable to create native thread");
    }
    task.run();
  }
}
