package io.replistore.core.time;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.common.util.Upkeep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A clock that only moves when a test calls {@link #advance}. Tasks that become due run on the
 * calling thread, in order and each at exactly its scheduled time, before that call returns.
 *
 * <p>The timeouts of blocking calls are among these tasks. So a thread that waits for a lock that
 * it already holds, or for an item that is never added, blocks until another thread advances the
 * clock.
 *
 * <pre>{@code
 * ManualTicker ticker = new ManualTicker();
 * ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
 * ticker.advance(Duration.ofSeconds(11)); // 10 s leases have expired; watchers were notified
 * }</pre>
 */
public final class ManualTicker implements Ticker {
  private static final Log log = Slf4jLog.of(ManualTicker.class);

  // Held while the time moves, so that concurrent calls of advance run one after the other. Other
  // threads can read the time meanwhile, and schedule tasks, which only needs the lock below.
  private final ReentrantLock advancing = new ReentrantLock();
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by lock.
  private final TreeSet<Task> tasks = new TreeSet<>(Task.ORDER);
  // Written under the lock. Reading must not park, because sessions read the time inside a monitor.
  private volatile long nanos;
  // Guarded by lock.
  private long sequence;
  // Guarded by advancing. No upkeep can be omitted before this time.
  private long busyUntilNanos;

  /** Creates a clock that starts at zero. */
  public ManualTicker() {}

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public Timer schedule(Duration delay, Runnable action) {
    long delayNanos = Math.max(0, Nanos.of(delay));
    lock.lock();
    try {
      Task task = new Task(Nanos.plus(nanos, delayNanos), sequence++, action);
      tasks.add(task);
      return () -> cancel(task);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Moves the time forward by {@code duration}, and runs all tasks that become due, including tasks
   * that these tasks schedule. Calls from several threads run one after the other. If a task throws
   * an {@link Error}, such as a failed assertion, this call throws it; other exceptions are logged.
   *
   * @throws IllegalArgumentException if {@code duration} is negative
   * @throws IllegalStateException if it is called by a task of this clock
   */
  public void advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("duration must not be negative: " + duration);
    }
    if (advancing.isHeldByCurrentThread()) {
      throw new IllegalStateException("advance() must not be called from a scheduled task");
    }
    advancing.lock();
    try {
      runUntil(Nanos.plus(nanos(), Nanos.of(duration)));
    } finally {
      advancing.unlock();
    }
  }

  private void runUntil(long target) {
    while (true) {
      omitUpkeep(target);
      Task due = takeDue(target);
      if (due == null) {
        return;
      }
      try {
        due.action.run();
      } catch (RuntimeException e) {
        log.error("a scheduled task failed", e);
      }
    }
  }

  /**
   * If only idle {@link Upkeep} is due for a while, moves the time to shortly before the end of
   * that. Each such task keeps its phase and its place among the others, and runs once more before
   * any other task, or the caller, can see that runs were omitted.
   */
  private void omitUpkeep(long target) {
    if (nanos < busyUntilNanos) {
      return;
    }
    long sequenceBefore = scheduledCount();
    List<Task> idle = new ArrayList<>();
    long end = target;
    long stop = target;
    long intervalMax = 0;
    for (Task task = after(null); task != null && task.dueNanos < end; task = after(task)) {
      // Tasks of the present time run first, or one could overtake another of the same phase.
      if (task.dueNanos > nanos && task.action instanceof Upkeep upkeep) {
        end = Math.min(end, Math.max(task.dueNanos, upkeep.idleUntilNanos()));
        stop = Math.min(stop, upkeep.latestRunNanos());
        intervalMax = Math.max(intervalMax, upkeep.intervalNanos());
        idle.add(task);
      } else {
        end = task.dueNanos;
      }
    }
    busyUntilNanos = Math.min(end, stop);
    long time = Math.min(end - intervalMax - 1, stop);
    if (intervalMax > 0 && time > Nanos.plus(idle.getFirst().dueNanos, intervalMax)) {
      jump(time, idle, sequenceBefore);
    }
  }

  private @Nullable Task after(@Nullable Task task) {
    lock.lock();
    try {
      return task != null ? tasks.higher(task) : tasks.isEmpty() ? null : tasks.first();
    } finally {
      lock.unlock();
    }
  }

  /** How many tasks were ever scheduled or moved. */
  long scheduledCount() {
    lock.lock();
    try {
      return sequence;
    } finally {
      lock.unlock();
    }
  }

  /** Does nothing if another thread has scheduled a task since {@code sequenceBefore}. */
  private void jump(long time, List<Task> idle, long sequenceBefore) {
    lock.lock();
    try {
      if (sequence != sequenceBefore) {
        return;
      }
      for (Task task : idle) {
        if (task.dueNanos <= time && tasks.remove(task)) {
          Upkeep upkeep = (Upkeep) task.action;
          long interval = upkeep.intervalNanos();
          long lastOmitted = interval == 0 ? time : time - (time - task.dueNanos) % interval;
          task.dueNanos = lastOmitted + interval;
          task.sequence = sequence++;
          tasks.add(task);
          upkeep.onOmitted(lastOmitted);
        }
      }
      nanos = time;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Takes the next task that is due by {@code target}, and moves the time to it; null if there is
   * none, and then the time is {@code target}.
   */
  private @Nullable Task takeDue(long target) {
    lock.lock();
    try {
      if (tasks.isEmpty() || tasks.first().dueNanos > target) {
        nanos = target;
        return null;
      }
      Task next = tasks.first();
      tasks.remove(next);
      nanos = next.dueNanos;
      return next;
    } finally {
      lock.unlock();
    }
  }

  private void cancel(Task task) {
    lock.lock();
    try {
      tasks.remove(task);
    } finally {
      lock.unlock();
    }
  }

  /** Only the advancing thread changes it, under the lock and while it is not in the set. */
  private static final class Task {
    // Without the sequence, the set would treat two tasks with the same time as equal.
    static final Comparator<Task> ORDER =
        (a, b) ->
            a.dueNanos != b.dueNanos
                ? Long.compare(a.dueNanos, b.dueNanos)
                : Long.compare(a.sequence, b.sequence);

    final Runnable action;
    long dueNanos;
    long sequence;

    Task(long dueNanos, long sequence, Runnable action) {
      this.dueNanos = dueNanos;
      this.sequence = sequence;
      this.action = action;
    }
  }
}
