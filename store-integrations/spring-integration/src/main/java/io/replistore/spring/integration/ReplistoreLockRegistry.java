package io.replistore.spring.integration;

import io.replistore.api.coordination.SessionRecipes;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Locks for Spring Integration, which all instances of the application share. As with its other
 * registries, a lock is owned by a thread and is reentrant.
 *
 * <p>A lock is lost if this process is paused or partitioned for longer than its session's TTL.
 * {@link Lock#unlock} then throws {@link io.replistore.api.error.HoldLostException}: another
 * instance may have held the lock meanwhile. So does locking it again before that, which leaves the
 * hold count unchanged. A waiting call continues with the next session, at the end of the queue.
 * With your own session it throws, because that session is not replaced.
 *
 * <pre>{@code
 * @Bean
 * LockRegistry lockRegistry(ReplicatedStore store) {
 *   return new ReplistoreLockRegistry(store.coordination());
 * }
 * }</pre>
 *
 * <p>For Spring Integration 6.5 and 7.
 *
 * @since 0.2.0
 */
public final class ReplistoreLockRegistry implements LockRegistry {
  private final SessionRecipes recipes;

  /** The locks that threads hold or wait for; unused locks are removed. */
  private final ConcurrentMap<String, ThreadLock> used = new ConcurrentHashMap<>();

  /**
   * Holds its locks with the session of {@code recipes}.
   *
   * @param recipes the coordination of the store, or a session with a different TTL
   */
  public ReplistoreLockRegistry(SessionRecipes recipes) {
    this.recipes = recipes;
  }

  /**
   * The lock for {@code key}, identified across instances by the key's string form.
   *
   * @throws io.replistore.api.error.InvalidArgumentException if that string is empty
   */
  @Override
  public Lock obtain(Object key) {
    return new RegistryLock(recipes, key.toString(), used);
  }
}
