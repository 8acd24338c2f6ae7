package io.replistore.core.internal.store.watch;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The hub's lock, which gives the store priority over the application. Any number of application
 * threads may open and close watchers continuously, but only one at a time gets past the queue. The
 * apply thread therefore waits for at most one short critical section, not for every queued thread.
 *
 * <p>A single lock is not enough: an unfair lock favors threads that are already running, and with
 * a fair lock each commit waits until every queued thread has been woken.
 */
final class HubLock {
  private final ReentrantLock queue = new ReentrantLock();
  private final StoreLock lock = new StoreLock();

  /** The lock without the queue: for the apply thread, and for closing. */
  Lock ofStore() {
    return lock;
  }

  /** Runs {@code change} under the lock, for the apply thread or for closing. */
  void runAsStore(Runnable change) {
    lock.lock();
    try {
      change.run();
    } finally {
      lock.unlock();
    }
  }

  /** Runs {@code change} under the lock, for all other threads. */
  void run(Runnable change) {
    lock();
    try {
      change.run();
    } finally {
      unlock();
    }
  }

  /** Acquires the lock for all other threads. Must not be called while holding {@link #ofStore}. */
  void lock() {
    queue.lock();
    lock.lockInTurn();
  }

  void unlock() {
    lock.unlock();
    queue.unlock();
  }

  /**
   * A fair lock on which the store may barge ahead of queued threads whenever the lock is free. A
   * queued virtual thread cannot run while other virtual threads occupy all carriers, and those
   * threads may be waiting for the store to apply their writes.
   */
  private static final class StoreLock extends ReentrantLock {
    private static final long serialVersionUID = 1L;

    StoreLock() {
      super(true);
    }

    @Override
    public void lock() {
      if (!tryLock()) {
        super.lock();
      }
    }

    void lockInTurn() {
      super.lock();
    }
  }
}
