package io.replistore.core.internal.recipes.lock;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The recipes with an asynchronous acquisition, all with the name {@code a}. */
public enum AsyncHold {
  LOCK("lock/a"),
  READ_LOCK("rwlock/a"),
  WRITE_LOCK("rwlock/a"),
  SEMAPHORE("semaphore/a");

  private static final Duration LONG = Duration.ofSeconds(60);

  final String directory;

  AsyncHold(String directory) {
    this.directory = directory;
  }

  /** Acquires what makes all requests wait. */
  Fenced occupy(Coordination recipes) {
    return (this == READ_LOCK ? WRITE_LOCK : this).request(recipes).join();
  }

  CompletableFuture<? extends Fenced> request(Coordination recipes) {
    return this == SEMAPHORE
        ? recipes.semaphore("a", 1).acquireAsync(LONG)
        : lock(recipes).lockAsync(LONG);
  }

  <T> CompletableFuture<T> with(Coordination recipes, Function<Fenced, CompletionStage<T>> work) {
    return this == SEMAPHORE
        ? recipes.semaphore("a", 1).withPermitsAsync(LONG, work)
        : lock(recipes).withLockAsync(LONG, work);
  }

  static CompletableFuture<Void> release(Fenced held) {
    return held instanceof HeldLock lock ? lock.closeAsync() : ((HeldPermits) held).closeAsync();
  }

  private FencedLock lock(Coordination recipes) {
    return switch (this) {
      case READ_LOCK -> recipes.readWriteLock("a").readLock();
      case WRITE_LOCK -> recipes.readWriteLock("a").writeLock();
      default -> recipes.lock("a");
    };
  }
}
