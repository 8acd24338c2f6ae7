package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Runs the library's own tasks, which never block. */
public interface Dispatcher extends Executor {
  /**
   * Runs all tasks that wait, if this dispatcher has no threads of its own; otherwise does nothing.
   * Must be called after every operation that may cause calls of listeners, by a thread that holds
   * no lock.
   */
  void settle();

  /**
   * Calls {@code work} on this thread. If this dispatcher has no threads, the work and the tasks
   * that it submits are one step: a manual clock stands still, and listeners are called afterwards.
   */
  default <T> T atomically(Supplier<T> work) {
    return work.get();
  }

  /**
   * The caller is about to block for {@code future}, which no other thread may be there to
   * complete.
   */
  default void beforeWait(Future<?> future) {}

  /**
   * Whether the next leader needs a manual clock that this thread holds up. It must then not wait
   * for another caller's request.
   */
  default boolean holdsUpFailover() {
    return false;
  }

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

  /**
   * Whether tasks run on the threads that submit them, and time may pass only when a test says so.
   */
  default boolean isInline() {
    return false;
  }
}
