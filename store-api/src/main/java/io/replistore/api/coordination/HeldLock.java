package io.replistore.api.coordination;

import java.util.concurrent.CompletableFuture;

/**
 * A lock that is held until this object is closed, or until it is lost with its session. The lock
 * belongs to this object, not to a thread. See {@link Fenced} for its guarantees and their limits.
 *
 * <pre>{@code
 * try (HeldLock held = lock.lock(Duration.ofSeconds(5))) {
 *   store.txn().when(held.guard()).then(Op.put("/jobs/nightly", "done")).commit();
 * }
 * }</pre>
 */
public interface HeldLock extends Fenced, AutoCloseable {
  /** The name of the lock. */
  String name();

  /**
   * Releases the lock. {@link #isHeld} is false as soon as this is called. Blocks for one write, at
   * most for two seconds, and never throws: if the store cannot be reached, the release is retried
   * in the background until it succeeds or the session ends, which also releases the lock. Does
   * nothing if the lock was already released or lost.
   */
  @Override
  void close();

  /**
   * Like {@link #close}, without blocking. The future completes when {@code close} would return,
   * and never fails. Cancelling it does not stop the release.
   */
  CompletableFuture<Void> closeAsync();
}
