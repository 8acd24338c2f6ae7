package io.replistore.core;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs a test's blocking task on a dedicated thread. On a two-CPU machine the common pool has one
 * thread, and no spare ones.
 */
public final class OwnThread {
  private OwnThread() {}

  /** Calls {@code task} on a new thread. */
  public static <T> CompletableFuture<T> call(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, OwnThread::start);
  }

  /** Runs {@code task} on a new thread. */
  public static CompletableFuture<Void> run(Runnable task) {
    return CompletableFuture.runAsync(task, OwnThread::start);
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "test");
    thread.setDaemon(true);
    thread.start();
  }
}
