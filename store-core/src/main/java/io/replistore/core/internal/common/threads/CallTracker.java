package io.replistore.core.internal.common.threads;

/**
 * Marks the individual calls that a pool thread makes within one task. This distinguishes one long
 * call from many short ones, and keeps an interrupt from leaking into the next call. Does nothing
 * on other threads.
 */
public final class CallTracker {
  private CallTracker() {}

  /** A component that calls application code and can describe what a slow call delays. */
  @FunctionalInterface
  public interface Caller {
    /** Describes what is waiting for the current call, for log messages. Any thread. */
    String waiting();
  }

  /** Marks the start of a call for {@code caller}, and the end of the previous one. */
  public static void begin(Object caller) {
    if (Thread.currentThread() instanceof DaemonPool.Worker worker) {
      worker.forgetInterrupt();
      worker.progress().begin(caller);
    }
  }

  /** Marks the start of a task, which counts as one call until it marks others. */
  static void beginTask(Object task) {
    if (Thread.currentThread() instanceof DaemonPool.Worker worker) {
      worker.forgetInterrupt();
      worker.progress().beginTask(task);
    }
  }

  /** The calling thread has returned from its last call. */
  static void end() {
    if (Thread.currentThread() instanceof DaemonPool.Worker worker) {
      worker.progress().end();
    }
  }
}
