package io.replistore.bench.compare;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Creates the threads of concurrent clients. */
final class Callers {
  /** Set to true for virtual threads. */
  private static final String VIRTUAL = "bench.virtual";

  private Callers() {}

  /** The threads outlive a run, so that its {@link Activity} includes them. */
  static final ExecutorService THREADS =
      Boolean.getBoolean(VIRTUAL)
          ? Executors.newVirtualThreadPerTaskExecutor()
          : Executors.newCachedThreadPool(Callers::daemon);

  static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "caller");
    thread.setDaemon(true);
    return thread;
  }
}
