package io.replistore.bench.compare;

import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Creates the threads of concurrent clients. */
final class Callers {
  /** Set to true for virtual threads, which need JDK 21. */
  private static final String VIRTUAL = "bench.virtual";

  private Callers() {}

  /** The threads outlive a run, so that its {@link Activity} includes them. */
  static final ExecutorService THREADS =
      Boolean.getBoolean(VIRTUAL) ? virtual() : Executors.newCachedThreadPool(Callers::daemon);

  static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "caller");
    thread.setDaemon(true);
    return thread;
  }

  private static ExecutorService virtual() {
    try {
      // Uses reflection, because this is compiled for Java 17.
      return (ExecutorService)
          Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    } catch (NoSuchMethodException | IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(VIRTUAL + " needs JDK 21", e);
    }
  }
}
