package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import io.replistore.simulator.runtime.Task.State;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The hooks for parking, on which all locks, queues, futures and timers of the JDK rest. */
public final class ParkHooks {
  private static final String LOCK_SUPPORT = "java.util.concurrent.locks.LockSupport";
  private static final String UNSAFE = "jdk.internal.misc.Unsafe";

  /** The timer slack of Linux. It keeps a loop that parks for 1 ns from stopping the clock. */
  private static final long PARK_NANOS_MIN = 50_000;

  private ParkHooks() {}

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean park() {
    return parkNanos(null, Scheduler.FOREVER);
  }

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean park(Object blocker) {
    return parkNanos(blocker, Scheduler.FOREVER);
  }

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean parkUntil(long epochMillis) {
    return parkUntil(null, epochMillis);
  }

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean parkUntil(@Nullable Object blocker, long epochMillis) {
    long millis = epochMillis - ClockHooks.currentTimeMillis();
    return parkNanos(blocker, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean parkNanos(long nanos) {
    return parkNanos(null, nanos);
  }

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean parkNanos(@Nullable Object blocker, long nanos) {
    Task me = Task.current();
    if (me == null) {
      return false;
    }
    me.checkAlive();
    if (!me.hasPermit && nanos > 0 && !me.thread.isInterrupted()) {
      boolean isLock =
          blocker != null
              && blocker.getClass().getName().startsWith("java.util.concurrent.locks.Reentrant");
      me.scheduler.block(
          me, isLock ? State.LOCKING : State.PARKED, Math.max(nanos, PARK_NANOS_MIN));
    }
    me.hasPermit = false;
    return true;
  }

  @Hook(value = BEFORE, type = LOCK_SUPPORT)
  public static boolean unpark(@Nullable Thread thread) {
    Scheduler scheduler = Scheduler.current;
    if (scheduler == null || thread == null) {
      return false;
    }
    Task task = scheduler.find(thread);
    if (task != null && Task.current() != null) {
      task.hasPermit = true;
      scheduler.wakeIf(task, State.PARKED);
      scheduler.wakeIf(task, State.LOCKING);
      return true;
    }
    if (task != null) {
      scheduler.onIntrusion(outside(Thread.currentThread(), "has woken " + task));
    } else if (Task.active() != null && thread.getState() != Thread.State.TERMINATED) {
      scheduler.onHandOff(outside(thread, "was given work here"));
    }
    return false;
  }

  /** Counts the locks of a thread. The workers of a pool are locks too, but are not shared. */
  @Hook(value = BEFORE, type = "java.util.concurrent.locks.AbstractOwnableSynchronizer")
  public static void setExclusiveOwnerThread(Object lock, @Nullable Thread owner) {
    Task me = Task.current();
    if (me != null && !(lock instanceof Runnable)) {
      me.locks += owner == null ? -1 : 1;
    }
  }

  private static AssertionError outside(Thread thread, String action) {
    return new AssertionError(
        "thread \""
            + thread.getName()
            + "\", which is not simulated, "
            + action
            + "; start threads and executors in the test, not in a static initializer");
  }

  /** For {@code ForkJoinPool}, which bypasses {@link LockSupport}. */
  @Hook(value = INSTEAD, type = UNSAFE, methods = "park")
  public static void parkDirectly(Object unsafe, boolean isAbsolute, long time) {
    if (isAbsolute) {
      LockSupport.parkUntil(time);
    } else {
      LockSupport.parkNanos(time == 0 ? Scheduler.FOREVER : time);
    }
  }

  @Hook(value = INSTEAD, type = UNSAFE, methods = "unpark")
  public static void unparkDirectly(Object unsafe, @Nullable Object thread) {
    LockSupport.unpark((Thread) thread);
  }
}
