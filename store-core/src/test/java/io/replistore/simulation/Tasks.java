package io.replistore.simulation;

import io.replistore.core.internal.common.threads.Dispatcher;
import java.util.ArrayDeque;
import java.util.Deque;

/** An executor whose tasks the simulation runs on its single thread. */
final class Tasks implements Dispatcher {
  private static final int TASKS_MAX = 100_000;

  private final Deque<Runnable> tasks = new ArrayDeque<>();

  @Override
  public void execute(Runnable task) {
    tasks.addLast(task);
  }

  @Override
  public void settle() {}

  /** Runs one task, if there is one. */
  void runOne() {
    Runnable task = tasks.pollFirst();
    if (task != null) {
      task.run();
    }
  }

  void runAll() {
    for (int count = 0; !tasks.isEmpty(); count++) {
      if (count > TASKS_MAX) {
        throw new AssertionError("the tasks do not terminate");
      }
      runOne();
    }
  }
}
