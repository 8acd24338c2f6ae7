package io.replistore.core.internal.common.util;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A reference count for native memory or an object that holds some. The memory is freed once the
 * owner has closed it and the last user has released it, because accessing freed native memory
 * would crash the process.
 */
public final class RefCount {
  private static final long CLOSED = 1;
  private static final long USE = 2;

  /** The users, times {@link #USE}, plus {@link #CLOSED} once the owner has closed it. */
  private final AtomicLong state = new AtomicLong();

  private final CountDownLatch freed = new CountDownLatch(1);
  private final Runnable free;

  /** Starts with no users; {@code free} releases the resource. */
  public RefCount(Runnable free) {
    this.free = free;
  }

  /**
   * Adds a user, which has to call {@link #release} later; false if the memory was already closed.
   */
  public boolean tryAcquire() {
    long current = state.get();
    while ((current & CLOSED) == 0) {
      long witness = state.compareAndExchange(current, current + USE);
      if (witness == current) {
        return true;
      }
      current = witness;
    }
    return false;
  }

  public void release() {
    if (state.addAndGet(-USE) == CLOSED) {
      free();
    }
  }

  /** Rejects new users and frees the memory once none is left. Idempotent. */
  public void close() {
    if (state.getAndUpdate(current -> current | CLOSED) == 0) {
      free();
    }
  }

  /** Waits up to {@code timeout} and returns whether the memory was freed. */
  public boolean awaitFreed(Duration timeout) {
    try {
      return freed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return freed.getCount() == 0;
    }
  }

  /** Waits uninterruptibly until the memory is freed, preserving the interrupt flag. */
  public void awaitFreed() {
    boolean isInterrupted = false;
    while (freed.getCount() > 0) {
      try {
        freed.await();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void free() {
    try {
      free.run();
    } finally {
      freed.countDown();
    }
  }
}
