package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import io.replistore.simulator.runtime.Task.State;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The hooks for the life cycle and the waits of threads. */
public final class ThreadHooks {
  private static final String THREAD = "java.lang.Thread";
  private static final long YIELD_NANOS = 50_000;

  /** Keeps simulated IDs apart from those of real threads. */
  private static final long FIRST_ID = 1L << 30;

  private ThreadHooks() {}

  /** The JDK's service threads, and those of static initializers, outlive a run and stay real. */
  @Hook(value = BEFORE, type = THREAD, anyArguments = true)
  public static void start(Thread thread) {
    Task me = Task.active();
    if (me == null || thread.getState() != Thread.State.NEW || me.scheduler.find(thread) != null) {
      return;
    }
    me.checkAlive();
    TaskGroup group = me.startsFor == null ? me.group : me.startsFor;
    me.startsFor = null;
    if (!thread.getClass().getName().startsWith("jdk.")) {
      me.scheduler.adopt(thread, group);
    }
  }

  /** Holds a new thread back until its turn. The agent also applies this to subclasses. */
  @Hook(value = BEFORE, type = THREAD)
  public static void run(Thread thread) {
    Scheduler scheduler = Scheduler.current;
    Task me =
        scheduler == null || Task.current() != null ? null : scheduler.find(Thread.currentThread());
    if (me != null) {
      me.awaitTurn();
    }
    Task running = Task.current();
    if (running != null) {
      running.deliverInterrupt();
      running.checkAlive();
    }
  }

  @Hook(value = BEFORE, type = THREAD)
  public static void exit(Thread thread) {
    Task me = Task.current();
    if (me != null) {
      me.scheduler.exit(me);
    }
  }

  /** Fails the run, unless the application handles the exception itself. */
  @Hook(value = BEFORE, type = THREAD)
  public static boolean dispatchUncaughtException(Thread thread, Throwable failure) {
    Task me = Task.current();
    boolean hasHandler = !(thread.getUncaughtExceptionHandler() instanceof ThreadGroup);
    if (me == null || (hasHandler && !me.isKilled && !(failure instanceof AssertionError))) {
      return false;
    }
    if (!me.isKilled) {
      me.scheduler.fail(new AssertionError(me + " threw " + failure, failure));
    }
    return true;
  }

  /** Virtual threads have their own scheduler, so platform threads stand in for them. */
  @Hook(value = BEFORE, type = "java.lang.ThreadBuilders")
  public static @Nullable Thread newVirtualThread(
      Object scheduler, @Nullable String name, int characteristics, Runnable work) {
    if (Task.active() == null) {
      return null;
    }
    Thread thread = new Thread(work, name == null ? "" : name);
    thread.setDaemon(true);
    return thread;
  }

  @Hook(value = BEFORE, type = THREAD)
  public static boolean interrupt(Thread thread) {
    Task task = find(thread);
    if (task == null || task == Task.current()) {
      return false;
    }
    task.hasPendingInterrupt = true;
    task.scheduler.wakeIf(task, State.WAITING);
    task.scheduler.wakeIf(task, State.PARKED);
    task.scheduler.wakeIf(task, State.LOCKING);
    return true;
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static boolean isInterrupted(Thread thread) {
    Task task = find(thread);
    return (task != null && task.hasPendingInterrupt) || thread.isInterrupted();
  }

  /** The task of {@code thread}, if both it and the caller are simulated. */
  static @Nullable Task find(Thread thread) {
    Task me = Task.current();
    return me == null ? null : me.scheduler.find(thread);
  }

  static void checkInterrupt(Task me) throws InterruptedException {
    me.checkAlive();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  /** The nanoseconds of a timeout for which 0 means none. */
  static long timeout(long millis, int nanos) {
    return millis == 0 && nanos == 0 ? Scheduler.FOREVER : nanos(millis, nanos);
  }

  private static long nanos(long millis, int nanos) {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    return Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Scheduler.FOREVER - nanos) + nanos;
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static void sleep(long millis) throws InterruptedException {
    sleep(millis, 0);
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static void sleep(Duration duration) throws InterruptedException {
    if (!duration.isNegative()) {
      sleep(duration.toMillis(), duration.toNanosPart() % 1_000_000);
    }
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static void sleep(long millis, int nanos) throws InterruptedException {
    Task me = Task.current();
    if (me == null) {
      Thread.sleep(millis, nanos);
      return;
    }
    checkInterrupt(me);
    me.scheduler.block(me, State.WAITING, nanos(millis, nanos));
    checkInterrupt(me);
  }

  /** Time must pass, or a spinning thread could outlast no stall of the one that it waits for. */
  @Hook(
      value = INSTEAD,
      type = THREAD,
      methods = {"yield", "onSpinWait"})
  public static void spin() {
    Task me = Task.active();
    if (me != null) {
      me.delay(YIELD_NANOS);
    }
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static void join(Thread thread) throws InterruptedException {
    join(thread, 0, 0);
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static void join(Thread thread, long millis) throws InterruptedException {
    join(thread, millis, 0);
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static boolean join(Thread thread, Duration timeout) throws InterruptedException {
    join(thread, Math.max(0, timeout.toMillis()), 1);
    return !isAlive(thread);
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
    Task me = Task.current();
    Task task = find(thread);
    if (me == null) {
      thread.join(millis, nanos);
    } else if (task != null) {
      checkInterrupt(me);
      task.joiners.add(me);
      me.scheduler.block(me, State.WAITING, timeout(millis, nanos));
      task.joiners.remove(me);
      checkInterrupt(me);
    }
  }

  /** A real thread lives a little longer than its task. */
  @Hook(value = INSTEAD, type = THREAD)
  public static boolean isAlive(Thread thread) {
    return Task.current() == null ? thread.isAlive() : find(thread) != null;
  }

  @Hook(value = INSTEAD, type = THREAD)
  public static Thread.State getState(Thread thread) {
    Task task = find(thread);
    if (task == null) {
      Thread.State real = thread.getState();
      return Task.current() == null || real == Thread.State.NEW ? real : Thread.State.TERMINATED;
    }
    if (task.state == State.BLOCKED) {
      return Thread.State.BLOCKED;
    }
    if (task.state != State.WAITING && task.state != State.PARKED && task.state != State.LOCKING) {
      return Thread.State.RUNNABLE;
    }
    return task.deadline == Scheduler.FOREVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
  }

  @Hook(
      value = INSTEAD,
      type = THREAD,
      methods = {"getId", "threadId"})
  public static long id(Thread thread) {
    Task task = find(thread);
    return task == null ? thread.threadId() : FIRST_ID + task.id;
  }
}
