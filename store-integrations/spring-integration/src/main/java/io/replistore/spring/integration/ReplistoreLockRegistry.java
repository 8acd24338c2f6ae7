package io.replistore.spring.integration;

import io.replistore.api.coordination.SessionRecipes;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Locks for Spring Integration, which all instances of the application share. As with its other
 * registries, a lock belongs to a thread, which may take it again.
 *
 * <p>A lock can be lost, if this process is paused or cut off for longer than its session lives.
 * {@link Lock#unlock} then throws {@link io.replistore.api.error.HoldLostException}: somebody else
 * may have worked on the same thing. So does locking it again before that, which leaves the hold
 * count unchanged. A call that still waits goes on with the next session, at the end of the queue;
 * only with a session of your own it throws, as that is not replaced.
 *
 * <pre>{@code
 * @Bean
 * LockRegistry lockRegistry(ReplicatedStore store) {
 *   return new ReplistoreLockRegistry(store.coordination());
 * }
 * }</pre>
 *
 * <p>For Spring Integration 6.5 and 7.
 */
public final class ReplistoreLockRegistry implements LockRegistry {
  private final SessionRecipes recipes;

  /** The locks that threads hold or wait for; nothing is kept of others. */
  private final ConcurrentMap<String, ThreadLock> used = new ConcurrentHashMap<>();

  /**
   * Makes a registry.
   *
   * @param recipes the coordination of the store, or a session with another time to live
   */
  public ReplistoreLockRegistry(SessionRecipes recipes) {
    this.recipes = recipes;
  }

  /**
   * The lock for {@code key}, which is known to all instances by its text.
   *
   * @throws io.replistore.api.error.InvalidArgumentException if that is empty
   */
  @Override
  public Lock obtain(Object key) {
    return new RegistryLock(recipes, key.toString(), used);
  }
}
