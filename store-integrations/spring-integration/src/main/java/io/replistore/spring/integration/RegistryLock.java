package io.replistore.spring.integration;

import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A lock of the store with the semantics of {@link java.util.concurrent.locks.ReentrantLock}. */
final class RegistryLock implements Lock {
  /** After this time the acquisition is retried, which loses the position in the queue. */
  private static final Duration TIMEOUT = Duration.ofDays(1);

  /** An attempt can fail immediately during an outage. */
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  private final SessionRecipes recipes;
  private final FencedLock lock;
  private final ConcurrentMap<String, ThreadLock> used;

  RegistryLock(SessionRecipes recipes, FencedLock lock, ConcurrentMap<String, ThreadLock> used) {
    this.recipes = recipes;
    this.lock = lock;
    this.used = used;
  }

  @Override
  public void lock() {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          lockInterruptibly();
          return;
        } catch (InterruptedException e) {
          interrupted = true; // keep waiting
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    while (!tryLock(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      // The lock is still held elsewhere, or there is no leader.
    }
  }

  @Override
  public boolean tryLock() {
    ThreadLock mine = enter();
    boolean local = mine.local.tryLock();
    boolean locked = false;
    // Lock.tryLock() ignores the interrupt flag, which would fail the request to the store.
    boolean interrupted = Thread.interrupted();
    try {
      locked = local && (isReentry(mine) || take(mine, attempt(0)));
      return locked;
    } finally {
      leaveUnless(locked, local, mine);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    long deadline = System.nanoTime() + Math.max(0, unit.toNanos(time));
    ThreadLock mine = enter();
    boolean local = false;
    boolean locked = false;
    try {
      local = mine.local.tryLock(time, unit);
      locked = local && (isReentry(mine) || take(mine, waitUntil(deadline)));
      return locked;
    } finally {
      leaveUnless(locked, local, mine);
    }
  }

  /**
   * Whether this thread already holds the lock. Spring's {@code LockRegistryLeaderInitiator} checks
   * its leadership by locking again. A lost lock must throw: after {@code false} the initiator
   * would never unlock its outer hold.
   */
  private static boolean isReentry(ThreadLock mine) {
    HeldLock held = mine.held;
    if (held != null && !held.isHeld()) {
      throw new HoldLostException(LossReason.UNCONFIRMED);
    }
    return held != null;
  }

  /** Returns null on timeout. The timeout may exceed the store's maximum wait. */
  private @Nullable HeldLock waitUntil(long deadline) throws InterruptedException {
    while (true) {
      HeldLock held = attempt(deadline - System.nanoTime());
      if (Thread.interrupted()) {
        if (held != null) {
          held.close();
        }
        throw new InterruptedException();
      }
      long left = deadline - System.nanoTime();
      if (held != null || left <= 0) {
        return held;
      }
      TimeUnit.NANOSECONDS.sleep(Math.min(left, RETRY_DELAY.toNanos()));
    }
  }

  /**
   * Returns null if the lock is held elsewhere, the thread is interrupted, or the store does not
   * respond. An outage has several exceptions, because a member needs some time to notice that it
   * has no leader.
   */
  private @Nullable HeldLock attempt(long nanos) {
    try {
      return query(() -> request(nanos));
    } catch (AcquireTimeoutException | NoLeaderException | DeadlineExceededException e) {
      return null;
    } catch (UnavailableException e) {
      if (e.getClass() == UnavailableException.class || Thread.currentThread().isInterrupted()) {
        return null;
      }
      throw e; // a rejection, for example by a full store
    }
  }

  private @Nullable HeldLock request(long nanos) {
    return nanos > 0
        ? lock.lock(Duration.ofNanos(Math.min(nanos, TIMEOUT.toNanos())))
        : lock.tryLock().orElse(null);
  }

  /**
   * Retries if the session is lost while waiting. The store replaces its default session, but not
   * one that the application opened.
   */
  private @Nullable HeldLock query(Supplier<@Nullable HeldLock> request) {
    while (true) {
      try {
        return request.get();
      } catch (SessionLostException e) {
        if (recipes instanceof Session own && !own.isAlive()) {
          throw e;
        }
      }
    }
  }

  private static boolean take(ThreadLock mine, @Nullable HeldLock held) {
    mine.held = held;
    return held != null;
  }

  private ThreadLock enter() {
    return used.compute(
        lock.name(),
        (name, present) -> {
          ThreadLock mine = present == null ? new ThreadLock() : present;
          mine.users++;
          return mine;
        });
  }

  private void leaveUnless(boolean locked, boolean local, ThreadLock mine) {
    if (!locked) {
      if (local) {
        mine.local.unlock();
      }
      leave();
    }
  }

  private void leave() {
    used.computeIfPresent(lock.name(), (name, mine) -> --mine.users == 0 ? null : mine);
  }

  @Override
  public void unlock() {
    ThreadLock mine = used.get(lock.name());
    if (mine == null || !mine.local.isHeldByCurrentThread()) {
      throw new IllegalMonitorStateException("this thread does not hold " + lock.name());
    }
    HeldLock held = mine.held;
    boolean last = mine.local.getHoldCount() == 1;
    boolean lost = last && held != null && !held.isHeld();
    if (last && held != null) {
      mine.held = null;
      held.close();
    }
    mine.local.unlock();
    leave();
    if (lost) {
      throw new HoldLostException(LossReason.UNCONFIRMED);
    }
  }

  /** Unsupported: the store has no distributed condition variable. */
  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a shared lock has no conditions");
  }

  /** Two objects for one key of one registry are the same lock: either unlocks the other. */
  @Override
  @SuppressWarnings("ReferenceEquality") // The map identifies the registry, whatever it contains.
  public boolean equals(@Nullable Object other) {
    return other instanceof RegistryLock that
        && used == that.used
        && lock.name().equals(that.lock.name());
  }

  @Override
  public int hashCode() {
    return lock.name().hashCode();
  }

  @Override
  public String toString() {
    return "lock " + lock.name();
  }
}
