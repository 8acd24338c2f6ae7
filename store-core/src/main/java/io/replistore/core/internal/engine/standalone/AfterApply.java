package io.replistore.core.internal.engine.standalone;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs background tasks on the caller's thread in a store without threads. A task runs immediately,
 * unless the thread is applying a command. The task then runs after the thread has released the
 * log, so a long task does not block other threads' writes. The task still completes before the
 * application's call returns.
 */
public final class AfterApply implements Executor {
  /** The thread that is applying a command. Written by that thread while it holds the log. */
  private volatile @Nullable Thread applying;

  /**
   * The tasks that were added during that command. Only used by that thread while it holds the log.
   */
  private final List<Runnable> tasks = new ArrayList<>(1);

  /** The calling thread begins to apply. */
  public void begin() {
    applying = Thread.currentThread();
  }

  /**
   * The calling thread has applied the command. Returns the tasks that this thread has to run after
   * releasing the log.
   */
  public List<Runnable> end() {
    applying = null;
    List<Runnable> taken = List.copyOf(tasks);
    tasks.clear();
    return taken;
  }

  @Override
  public void execute(Runnable task) {
    if (Thread.currentThread() == applying) {
      tasks.add(task);
    } else {
      task.run();
    }
  }
}
