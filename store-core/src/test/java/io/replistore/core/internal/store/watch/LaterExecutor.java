package io.replistore.core.internal.store.watch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Runs tasks on demand, on the test's thread. Not thread-safe. */
final class LaterExecutor implements Executor {
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private boolean rejecting;

  @Override
  public void execute(Runnable task) {
    if (rejecting) {
      throw new RejectedExecutionException("refusing");
    }
    tasks.addLast(task);
  }

  void reject(boolean reject) {
    rejecting = reject;
  }

  /** Runs one task; false if there is none. */
  boolean runOne() {
    Runnable task = tasks.pollFirst();
    if (task == null) {
      return false;
    }
    task.run();
    return true;
  }

  /** Runs tasks until there are none. */
  void runAll() {
    int count = 0;
    while (runOne()) {
      if (++count > 1_000_000) {
        throw new AssertionError("the tasks do not terminate");
      }
    }
  }

  int waiting() {
    return tasks.size();
  }

  void dropAll() {
    tasks.clear();
  }
}
