package io.replistore.api.coordination;

/**
 * A lock that can be held by many readers, or by one writer. Readers and writers wait in one queue:
 * a reader waits for all writers ahead of it, and a writer waits for all readers and writers ahead
 * of it. So neither can starve the other. Both locks behave as documented for {@link FencedLock},
 * with one difference: {@link FencedLock#tryLock} of the read lock succeeds if no writer holds it
 * or waits for it.
 *
 * <p>A read lock cannot be upgraded: release it before requesting the write lock. Nor can the write
 * lock be downgraded: a writer that requests the read lock waits for itself.
 *
 * <p><b>Keys.</b> {@code /coordination/rwlock/NAME/read/LEASE-NUMBER} and {@code .../write/...}, as
 * in etcd's recipes.
 *
 * <pre>{@code
 * FencedReadWriteLock lock = store.coordination().readWriteLock("catalogue");
 * try (HeldLock held = lock.readLock().lock(Duration.ofSeconds(5))) { ... }
 * }</pre>
 */
public interface FencedReadWriteLock {
  /** The name of the lock. */
  String name();

  /** The lock for readers, which many can hold at once. */
  FencedLock readLock();

  /** The lock for writers, which excludes all other writers and all readers. */
  FencedLock writeLock();
}
