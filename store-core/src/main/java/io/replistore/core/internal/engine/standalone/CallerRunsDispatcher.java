package io.replistore.core.internal.engine.standalone;

import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Runs the tasks of a store without threads on the threads that call the store.
 *
 * <p><b>The store's own work is complete before a call returns, and takes no time.</b> That holds
 * on any thread and inside a listener, so a recipe may wait for its own tasks as it does on a
 * member. These tasks never block. They run under the lock that also orders the commands, and a
 * manual clock stands still meanwhile.
 *
 * <p>Tasks that may block run without the lock, in one lane for each pool of a member. A call
 * inside such a task runs only the earlier lanes. So a listener can wait for a future, and the
 * listeners that it triggers run after it has returned.
 */
public class CallerRunsDispatcher implements Dispatcher {
  private final AtomicLong submitted = new AtomicLong();
  private final Queue<Task> own = new ConcurrentLinkedQueue<>();
  private final Queue<Task> compactions = new ConcurrentLinkedQueue<>();
  private final Queue<Task> callbacks = new ConcurrentLinkedQueue<>();
  private final Queue<Task> listeners = new ConcurrentLinkedQueue<>();
  private final List<Queue<Task>> lanes = List.of(compactions, callbacks, listeners);

  /** The index of the lane whose task the thread is running. */
  private final ScopedValue<Integer> lane = ScopedValue.newInstance();

  /** Fair, so that busy writers cannot starve others. */
  private final ReentrantLock lock = new ReentrantLock(true);

  private final FailedAssertions assertions = FailedAssertions.current();
  private final Ticker clock;

  private record Task(long number, Runnable action) {}

  public CallerRunsDispatcher(Ticker clock) {
    this.clock = clock;
  }

  public final StateThreads ofState() {
    Executor calls = task -> add(listeners, task);
    return new StateThreads(
        this, settling(own), settling(compactions), calls, calls, calls, calls, calls);
  }

  /** Runs the dependent actions of the application's futures. */
  public final Executor callbacks() {
    return settling(callbacks);
  }

  private Executor settling(Queue<Task> queue) {
    return task -> {
      add(queue, task);
      settle();
    };
  }

  @Override
  public final void execute(Runnable task) {
    add(own, task);
  }

  private void add(Queue<Task> queue, Runnable task) {
    queue.add(new Task(submitted.getAndIncrement(), task));
  }

  /**
   * Runs {@code action} while no other thread applies a command or does the store's own work. The
   * caller must {@link #settle} afterwards.
   */
  public final <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  protected final boolean isLockHeld() {
    return lock.isHeldByCurrentThread();
  }

  @Override
  public <T> T atomically(Supplier<T> work) {
    if (isLockHeld()) {
      return work.get();
    }
    try {
      return locked(() ->
          whileClockStands(() -> {
            T result = work.get();
            boolean _ = runOwnTasks(0);
            return result;
          }));
    } finally {
      settle();
    }
  }

  private <T> T whileClockStands(Supplier<T> work) {
    // The clock cannot pass this timer, which waits for the lock.
    Ticker.Timer brake =
        clock instanceof ManualTicker
            ? clock.schedule(Duration.ZERO, () -> locked(() -> true))
            : () -> {};
    try {
      return work.get();
    } finally {
      brake.cancel();
    }
  }

  @Override
  public final void settle() {
    while (runNext(lane.orElse(lanes.size()))) {}
  }

  /** The future may depend on a task of the caller's own lane, such as another listener. */
  @Override
  public void beforeWait(Future<?> future) {
    while (!future.isDone() && runNext(lanes.size())) {}
  }

  /**
   * Runs the oldest own tasks, and one of the first {@code count} lanes. False if there are no
   * more.
   */
  private boolean runNext(int count) {
    if (isLockHeld()) {
      return false;
    }
    // Another thread may have taken this thread's task, and holds the lock until that is done.
    boolean isComplete =
        (own.isEmpty() && !lock.isLocked())
            || locked(() -> own.isEmpty() || whileClockStands(() -> runOwnTasks(count)));
    int index = oldestLane(count, Long.MAX_VALUE);
    if (index < 0) {
      return !isComplete;
    }
    Task task = lanes.get(index).poll();
    if (task != null) {
      ScopedValue.where(lane, index).run(() -> run(task));
    }
    return true;
  }

  /**
   * Stops early, and returns false, for an older task of the first {@code count} lanes. Otherwise a
   * listener would miss states that last for a round trip on a member.
   */
  private boolean runOwnTasks(int count) {
    while (!own.isEmpty() && oldestLane(count, own.element().number()) < 0) {
      run(own.remove());
    }
    return own.isEmpty();
  }

  /**
   * Which of the first {@code count} lanes has the oldest task before {@code number}; -1 if none.
   */
  private int oldestLane(int count, long number) {
    int oldest = -1;
    long least = number;
    for (int index = 0; index < count; index++) {
      Task head = lanes.get(index).peek();
      if (head != null && head.number() < least) {
        least = head.number();
        oldest = index;
      }
    }
    return oldest;
  }

  /** On a member the task has a thread of its own, so it must not see the caller's interrupt. */
  private void run(Task task) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      assertions.run(task.action());
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public final boolean isInline() {
    return true;
  }
}
