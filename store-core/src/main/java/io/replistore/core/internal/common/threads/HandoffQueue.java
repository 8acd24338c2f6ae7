package io.replistore.core.internal.common.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A pool's queue that gives each task to the thread that became idle last. The other idle threads
 * then time out. The JDK's queues wake threads in turn, so a trickle of tasks keeps all of them
 * alive.
 *
 * <p>Supports only what {@link java.util.concurrent.ThreadPoolExecutor} needs: tasks must not be
 * added with {@code put} or the timed {@code offer}.
 */
@SuppressWarnings("serial") // Never serialized.
final class HandoffQueue extends LinkedBlockingQueue<Runnable> {
  private final ReentrantLock lock = new ReentrantLock();

  /** Empty unless the queue is. */
  @GuardedBy("lock")
  private final Deque<IdleThread> idle = new ArrayDeque<>();

  private final class IdleThread {
    final Condition hasTask = lock.newCondition();
    @Nullable Runnable task;
  }

  HandoffQueue(int capacity) {
    super(capacity);
  }

  /** Gives {@code task} to an idle thread; returns false if there is none. */
  boolean handOff(Runnable task) {
    lock.lock();
    try {
      IdleThread thread = idle.poll();
      if (thread == null) {
        return false;
      }
      thread.task = task;
      thread.hasTask.signal();
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean offer(Runnable task) {
    lock.lock();
    try {
      return handOff(task) || super.offer(task);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public @Nullable Runnable poll(long timeout, TimeUnit unit) throws InterruptedException {
    Runnable task = poll();
    if (task != null) {
      return task;
    }
    lock.lock();
    try {
      task = poll();
      return task != null ? task : awaitHandoff(unit.toNanos(timeout));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Runnable take() throws InterruptedException {
    Runnable task = null;
    while (task == null) {
      task = poll(1, TimeUnit.DAYS);
    }
    return task;
  }

  @GuardedBy("lock")
  private @Nullable Runnable awaitHandoff(long nanos) throws InterruptedException {
    IdleThread self = new IdleThread();
    idle.push(self);
    try {
      for (long left = nanos; self.task == null && left > 0; ) {
        left = self.hasTask.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      if (self.task == null) {
        throw e;
      }
      Thread.currentThread().interrupt(); // The task must not be lost.
    } finally {
      if (self.task == null) {
        idle.remove(self);
      }
    }
    return self.task;
  }
}
