package io.replistore.core.testing;

import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.standalone.AfterApply;
import io.replistore.core.internal.engine.standalone.CallerRunsDispatcher;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Runs the listeners and background work of all instances on the threads of the test. On a member
 * that work has threads of its own, so it must not see the caller's interrupt.
 */
final class CallerThreads implements Dispatcher {
  private final Dispatcher queue = new CallerRunsDispatcher();
  private final AfterApply afterApply = new AfterApply();

  /** Fair, so that busy writers cannot starve others. */
  private final ReentrantLock lock = new ReentrantLock(true);

  StateThreads ofState() {
    return new StateThreads(this, task -> afterApply.execute(() -> uninterrupted(task)));
  }

  /**
   * Runs {@code action} while no other thread applies a command or changes the cluster. The caller
   * must {@link #settle} afterwards.
   */
  <T> T locked(Supplier<T> action) {
    if (lock.isHeldByCurrentThread()) {
      return action.get();
    }
    lock.lock();
    afterApply.begin();
    try {
      return action.get();
    } finally {
      List<Runnable> afterwards = afterApply.end();
      lock.unlock();
      afterwards.forEach(Runnable::run);
    }
  }

  /** Runs {@code task} now, or after this thread has released the lock. */
  void call(Runnable task) {
    execute(task);
    settle();
  }

  @Override
  public void execute(Runnable task) {
    queue.execute(() -> uninterrupted(task));
  }

  @Override
  public void settle() {
    if (!lock.isHeldByCurrentThread()) {
      queue.settle();
    }
  }

  @Override
  public boolean isInline() {
    return true;
  }

  private static void uninterrupted(Runnable task) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      task.run();
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
