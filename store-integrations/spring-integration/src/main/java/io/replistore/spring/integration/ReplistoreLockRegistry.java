package io.replistore.spring.integration;

import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.internal.LeadershipLock;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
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
 * <p>While the store is unreachable or has no leader, {@code tryLock} returns false and {@code
 * lock} keeps waiting.
 *
 * <pre>{@code
 * @Bean
 * ReplistoreLockRegistry lockRegistry(ReplicatedStore store) {
 *   return new ReplistoreLockRegistry(store.coordination());
 * }
 * }</pre>
 */
public final class ReplistoreLockRegistry implements LockRegistry<Lock> {
  /** Enough for proxies and wrappers around the registry. */
  private static final int CALLERS_MAX = 32;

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
   * The lock for {@code key}, identified across instances by the key's string form. The locks that
   * this registry returns for one key are equal.
   *
   * @throws io.replistore.api.error.InvalidArgumentException if that string is empty
   */
  @Override
  public Lock obtain(Object key) {
    FencedLock lock = recipes.lock(key.toString());
    return new RegistryLock(
        recipes,
        lock instanceof LeadershipLock own && isForLeaderInitiator() ? own.asLeadership() : lock,
        used);
  }

  /**
   * Spring's initiator holds its lock for as long as it leads, and only the call stack identifies
   * it. It obtains the lock in a constructor, whereas it calls the application's code from methods.
   */
  private static boolean isForLeaderInitiator() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .limit(CALLERS_MAX)
                .anyMatch(frame ->
                    frame.getClassName().startsWith(LockRegistryLeaderInitiator.class.getName())
                        && frame.getMethodName().equals("<init>")));
  }
}
