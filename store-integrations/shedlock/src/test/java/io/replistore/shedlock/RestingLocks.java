package io.replistore.shedlock;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Advances the clock when a lock is found taken although no job runs. So a lock that is kept for
 * {@code lockAtLeastFor} expires, and one that a job holds never does.
 */
final class RestingLocks implements LockProvider {
  private static final Duration REST = Duration.ofSeconds(1);

  private final LockProvider locks;
  private final ManualTicker clock;
  private final AtomicInteger held = new AtomicInteger();

  /** Locks may be acquired concurrently, but not while the clock advances. */
  private final ReadWriteLock moving = new ReentrantReadWriteLock();

  RestingLocks(LockProvider locks, ManualTicker clock) {
    this.locks = locks;
    this.clock = clock;
  }

  @Override
  public Optional<SimpleLock> lock(LockConfiguration configuration) {
    moving.readLock().lock();
    try {
      Optional<SimpleLock> taken = locks.lock(configuration);
      if (taken.isPresent()) {
        held.incrementAndGet();
        return Optional.of(() -> release(taken.get()));
      }
    } finally {
      moving.readLock().unlock();
    }
    rest();
    return Optional.empty();
  }

  private void release(SimpleLock lock) {
    lock.unlock();
    held.decrementAndGet();
  }

  private void rest() {
    moving.writeLock().lock();
    try {
      if (held.get() == 0) {
        clock.advance(REST);
      }
    } finally {
      moving.writeLock().unlock();
    }
  }
}
