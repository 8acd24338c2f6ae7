package io.replistore.core.internal.engine.standalone;

import io.replistore.core.internal.common.threads.Dispatcher;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Collects tasks until a thread that holds no lock runs them. So a store without threads calls the
 * listeners of watchers on the thread that made the write. Tasks that are added by a running task
 * are run after that task has returned.
 */
public final class CallerRunsDispatcher implements Dispatcher {
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final ThreadLocal<Boolean> draining = ThreadLocal.withInitial(() -> false);

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  @Override
  public void settle() {
    if (draining.get()) {
      return;
    }
    draining.set(true);
    try {
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
        task.run();
      }
    } finally {
      draining.remove();
    }
  }

  @Override
  public boolean isInline() {
    return true;
  }
}
