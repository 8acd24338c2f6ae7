package io.replistore.api.coordination;

import java.util.concurrent.CompletableFuture;

/**
 * Permits of a semaphore that are held until this object is closed, or until they are lost with
 * their session.
 *
 * <pre>{@code
 * try (HeldPermits held = semaphore.acquire(Duration.ofSeconds(5))) { ... }
 * }</pre>
 */
public interface HeldPermits extends Fenced, AutoCloseable {
  /** The name of the semaphore. */
  String name();

  /** The number of permits held. */
  int permits();

  /** Releases all the permits; the contract of {@link HeldLock#close} applies. */
  @Override
  void close();

  /** Releases all the permits; the contract of {@link HeldLock#closeAsync} applies. */
  CompletableFuture<Void> closeAsync();
}
