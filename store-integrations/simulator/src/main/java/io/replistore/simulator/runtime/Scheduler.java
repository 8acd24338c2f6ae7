package io.replistore.simulator.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.simulator.runtime.Task.State;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run. Of all simulated threads one runs at a time, and the seed decides which. When all of
 * them wait, the clock jumps to the next deadline.
 */
public final class Scheduler {
  static final long FOREVER = Long.MAX_VALUE;

  /** Longer waits count as endless, so that deadlines cannot overflow. */
  private static final long WAIT_NANOS_MAX = 1L << 60;

  /** A thread of a halted process that keeps a lock is stopped after this many points. */
  private static final int OVERRUN_MAX = 20_000;

  private static final int SWITCH_NANOS_MAX = 10_000;

  /**
   * This many clock reads without a thread switch are a busy wait. Fewer must not advance the
   * clock, because their number depends on caches: Spring reads it for each property lookup.
   */
  private static final int FIRST_BUSY_WAIT_READS = 2_000_000;

  /** Keeps a run with many busy waits fast. */
  private static final int LATER_BUSY_WAIT_READS = 1_000;

  static volatile @Nullable Scheduler current;

  final Monitors monitors = new Monitors(this);

  /** The process that created each thread pool. */
  final IdentityHashMap<Object, TaskGroup> pools = new IdentityHashMap<>();

  private final LostFailures lostFailures = new LostFailures();
  private final Dice dice;
  private final Perturbation perturbation;
  private final long taskSeed;
  private final long nanosMax;
  private final TaskGroup test;

  /** By real thread ID. Guarded because new threads look themselves up. */
  @GuardedBy("this")
  private final Map<Long, Task> tasks = new LinkedHashMap<>();

  private final List<Task> ready = new ArrayList<>();
  private final TreeSet<Task> timers = new TreeSet<>();
  private long now;
  private long trace;
  private long switches;
  private int lastId;
  private int clockReads;
  private int clockReadsMax = FIRST_BUSY_WAIT_READS;
  private boolean isEnding;
  private @Nullable Throwable failure;
  private @Nullable Throwable handOff;
  private volatile @Nullable Throwable intrusion;

  /** A run that fails if it lasts longer than {@code nanosMax} of simulated time. */
  public Scheduler(long seed, long nanosMax) {
    this.nanosMax = nanosMax;
    dice = new Dice(seed);
    perturbation = new Perturbation(dice);
    taskSeed = dice.next();
    test = new TaskGroup(this, "test", null);
  }

  /** Starts {@code body} as the first thread. When it returns, all other threads are killed. */
  public void start(Runnable body) {
    current = this;
    RandomHooks.resetCounters();
    test.start(
        "main",
        () -> {
          body.run();
          end();
        });
    Task.passTurn(next());
  }

  /** Waits for up to {@code millis} of real time, and returns whether all threads have ended. */
  public synchronized boolean awaitEnd(long millis) throws InterruptedException {
    long deadline = System.nanoTime() + millis * 1_000_000;
    while (!tasks.isEmpty() && deadline - System.nanoTime() > 0) {
      wait(millis);
    }
    return tasks.isEmpty();
  }

  /** The process of the test itself. */
  public TaskGroup test() {
    return test;
  }

  /** The simulated nanoseconds since the start. */
  public long now() {
    return now;
  }

  /** A hash of all thread switches and their times, which identifies the run. */
  public long trace() {
    return trace;
  }

  public long switches() {
    return switches;
  }

  /** What ended the run early. */
  public @Nullable Throwable failure() {
    return failure;
  }

  public LostFailures lostFailures() {
    return lostFailures;
  }

  /** The last place that woke a thread which is not simulated; it may explain a failure. */
  public @Nullable Throwable handOff() {
    return handOff;
  }

  /** An error with the stack of the running thread. For the watchdog. */
  public static AssertionError whereIsRunning(String problem) {
    Task task = Task.running();
    return task == null ? new AssertionError(problem) : at(task, task + " " + problem);
  }

  /** Ends the run. The caller is unwound at its next scheduling point. */
  public void fail(Throwable cause) {
    if (!isEnding) {
      failure = cause;
      end();
    }
  }

  /** The calling thread, which must be simulated. */
  public Task caller() {
    Task me = Task.current();
    if (me == null) {
      throw new IllegalStateException(
          "thread \"" + Thread.currentThread().getName() + "\" is not part of the simulation");
    }
    return me;
  }

  boolean isEnding() {
    return isEnding;
  }

  private void end() {
    isEnding = true;
    tasks().forEach(this::kill);
  }

  /** The interrupt takes the thread out of the JDK's wait queues, which may outlive it. */
  void kill(Task task) {
    task.isKilled = true;
    task.hasPendingInterrupt = true;
    if (task == Task.current()) {
      task.deliverInterrupt(); // No thread switch will do that.
    }
    wake(task);
  }

  void onHandOff(Throwable place) {
    handOff = place;
  }

  /** Any thread. */
  void onIntrusion(Throwable place) {
    intrusion = place;
  }

  synchronized List<Task> tasks() {
    return new ArrayList<>(tasks.values());
  }

  synchronized @Nullable Task find(Thread thread) {
    return tasks.get(thread.threadId());
  }

  /** Makes {@code thread}, which is about to start, a simulated thread. */
  synchronized void adopt(Thread thread, TaskGroup group) {
    Task task = new Task(this, thread, ++lastId, group, taskSeed + lastId);
    task.isKilled = isEnding || group.isDead;
    tasks.put(thread.threadId(), task);
    wake(task);
  }

  void exit(Task me) {
    me.outerMonitors = 0;
    monitors.abandon(me);
    me.state = State.DONE;
    for (Task joiner : me.joiners) {
      wakeIf(joiner, State.WAITING);
    }
    synchronized (this) {
      tasks.remove(me.thread.threadId());
      if (tasks.isEmpty()) {
        Task.passTurn(null);
        notifyAll();
        return;
      }
    }
    Task.passTurn(next());
  }

  /** The clock as code reads it. It also advances for a loop that does nothing else. */
  long readClock() {
    if (++clockReads > clockReadsMax) {
      clockReadsMax = LATER_BUSY_WAIT_READS;
      now += SWITCH_NANOS_MAX;
    }
    return now;
  }

  /** A place where {@code me} may lose the CPU. */
  void point(Task me, int place) {
    me.checkAlive();
    if (!me.group.isHalted) {
      perturb(me, place);
    }
    if (me.group.isHalted && (!me.holdsLock() || ++me.group.overrun > OVERRUN_MAX)) {
      me.delay(0);
    }
  }

  private void perturb(Task me, int place) {
    long stall =
        me.pointsUntilStall-- == 0
            ? me.plannedStallNanos
            : perturbation.at(place, me.group.stallNanosMax);
    if (stall != Perturbation.NONE) {
      block(me, stall == Perturbation.PREEMPT ? State.RUNNABLE : State.STALLED, stall);
      me.checkAlive();
    }
  }

  /** Lets other threads run until {@code me} is woken or {@code nanos} have passed. */
  void block(Task me, State state, long nanos) {
    me.checkAlive();
    me.state = state;
    if (state == State.RUNNABLE) {
      ready.add(me);
    } else if (nanos < WAIT_NANOS_MAX) {
      boolean isTimeout = state != State.DELAYED && state != State.STALLED;
      me.deadline = now + (isTimeout ? me.clock().toSimulated(nanos) : nanos);
      timers.add(me);
    }
    Task next = next();
    if (next != me) {
      me.hasPendingInterrupt |= Thread.interrupted();
      Task.passTurn(next);
      me.awaitTurn();
    }
    me.deliverInterrupt();
  }

  void wakeIf(Task task, State state) {
    if (task.state == state) {
      wake(task);
    }
  }

  void wake(Task task) {
    if (task.state == State.RUNNABLE) {
      return;
    }
    if (task.deadline != FOREVER) {
      timers.remove(task);
      task.deadline = FOREVER;
    }
    boolean isAtWork =
        task.state == State.STALLED || task.state == State.BLOCKED || task.state == State.LOCKING;
    if (task.group.isHalted && !isAtWork && !task.isKilled) {
      task.state = State.SUSPENDED;
    } else {
      task.state = State.RUNNABLE;
      ready.add(task);
    }
  }

  int choose(int among) {
    return dice.below(among);
  }

  private Task next() {
    clockReads = 0;
    if (!isEnding) {
      advance();
    }
    int chosen = dice.below(ready.size());
    Task next = ready.get(chosen);
    ready.set(chosen, ready.getLast());
    ready.removeLast();
    switches++;
    if (!isEnding) {
      trace = Dice.mix(trace + next.id * Dice.GAMMA + now);
    }
    return next;
  }

  /** Advances the clock until a thread can run, or else ends the run. */
  private void advance() {
    now += 1 + dice.below(SWITCH_NANOS_MAX);
    while (!timers.isEmpty() && (ready.isEmpty() || timers.first().deadline <= now)) {
      now = Math.max(now, timers.first().deadline);
      wake(timers.first());
    }
    Throwable intruder = intrusion;
    if (intruder != null) {
      fail(intruder);
    } else if (ready.isEmpty()) {
      failWithStacks("deadlock: all threads wait, and none has a timeout");
    } else if (now > nanosMax) {
      failWithStacks(
          "the test has not ended after "
              + nanosMax / 60_000_000_000L
              + " simulated minutes; raise @Simulated(minutesMax) if it needs longer");
    }
  }

  /** Reports where the test's own threads are, and those that wait for a lock. */
  private void failWithStacks(String problem) {
    List<Task> all = tasks();
    AssertionError error = at(all.getFirst(), problem);
    for (Task task : all.subList(1, all.size())) {
      if (task.group == test || task.state == State.BLOCKED || task.state == State.LOCKING) {
        error.addSuppressed(at(task, task + " is " + task.state));
      }
    }
    fail(error);
  }

  private static AssertionError at(Task task, String message) {
    AssertionError error = new AssertionError(message);
    List<StackTraceElement> frames = new ArrayList<>();
    for (StackTraceElement frame : task.thread.getStackTrace()) {
      if (!frame.getClassName().startsWith(Scheduler.class.getPackageName())) {
        frames.add(frame);
      }
    }
    error.setStackTrace(frames.toArray(new StackTraceElement[0]));
    return error;
  }
}
