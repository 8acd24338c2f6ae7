package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;

/** Runs the calls of listeners. */
public interface Dispatcher extends Executor {
  /**
   * Runs all tasks that wait, if this dispatcher has no threads of its own; otherwise does nothing.
   * Must be called after every operation that may cause calls of listeners, by a thread that holds
   * no lock.
   */
  void settle();

  /** Whether tasks run by themselves, and not only when {@link #settle} is called. */
  default boolean hasThreads() {
    return false;
  }

  /** A dispatcher whose threads are those of {@code executor}. */
  static Dispatcher on(Executor executor) {
    return new Dispatcher() {
      @Override
      public void execute(Runnable task) {
        executor.execute(task);
      }

      @Override
      public void settle() {}

      @Override
      public boolean hasThreads() {
        return true;
      }
    };
  }

  /** Whether tasks run on the threads that submit them, and so not while such a thread waits. */
  default boolean isInline() {
    return false;
  }
}
