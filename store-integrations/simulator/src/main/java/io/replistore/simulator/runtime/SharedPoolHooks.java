package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.RECEIVER;

import java.util.Timer;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The hooks that give each process its own copy of a pool that the whole JVM shares. Such a pool
 * would not survive a kill or the end of a run, because it still counts the threads that it lost.
 */
public final class SharedPoolHooks {
  private static final String POOL = "java.util.concurrent.ForkJoinPool";
  private static final String TIMER = "java.util.Timer";

  /** As on a machine with four CPUs. */
  private static final int COMMON_PARALLELISM = 3;

  private SharedPoolHooks() {}

  @Hook(value = AFTER, type = POOL, methods = "<init>", anyArguments = true)
  public static void poolCreated(Object pool) {
    PoolHooks.created(pool);
  }

  @Hook(value = BEFORE, type = POOL)
  public static void createWorker(Object pool) {
    PoolHooks.addWorker(pool);
  }

  /** The copy of the common pool or of a static one. */
  @Hook(
      value = RECEIVER,
      type = POOL,
      methods = {
        "execute",
        "submit",
        "externalSubmit",
        "lazySubmit",
        "invoke",
        "invokeAll",
        "invokeAllUninterruptibly",
        "invokeAny",
        "isQuiescent",
        "awaitQuiescence"
      })
  public static ForkJoinPool own(ForkJoinPool pool) {
    Task me = Task.active();
    // The JDK may have created the common pool during this run.
    if (me == null || (!ForkJoinPool.commonPool().equals(pool) && !PoolHooks.isStatic(me, pool))) {
      return pool;
    }
    return me.group.local(pool, ForkJoinPool.class, () -> copyOf(pool));
  }

  private static ForkJoinPool copyOf(ForkJoinPool pool) {
    return ForkJoinPool.commonPool().equals(pool)
        ? new ForkJoinPool(COMMON_PARALLELISM)
        : new ForkJoinPool(
            pool.getParallelism(),
            pool.getFactory(),
            pool.getUncaughtExceptionHandler(),
            pool.getAsyncMode());
  }

  /** The common pool cannot be shut down. */
  @Hook(
      value = RECEIVER,
      type = POOL,
      methods = {
        "shutdown",
        "shutdownNow",
        "close",
        "isShutdown",
        "isTerminating",
        "isTerminated",
        "awaitTermination"
      })
  public static ForkJoinPool ownUnlessCommon(ForkJoinPool pool) {
    return ForkJoinPool.commonPool().equals(pool) ? pool : own(pool);
  }

  /** Futures use this method. Their tasks often block, so each gets a thread. */
  @Hook(value = BEFORE, type = POOL)
  public static boolean execute(ForkJoinPool pool, Runnable work) {
    Task me = Task.active();
    if (me == null || !ForkJoinPool.commonPool().equals(pool)) {
      return false;
    }
    me.group.start("common-pool", work);
    return true;
  }

  /** Outside of a pool, as in a parallel stream, this would use the common pool's queue. */
  @Hook(value = BEFORE, type = "java.util.concurrent.ForkJoinTask")
  public static @Nullable ForkJoinTask<?> fork(ForkJoinTask<?> task) {
    if (Task.active() == null || ForkJoinTask.inForkJoinPool()) {
      return null;
    }
    return own(ForkJoinPool.commonPool()).submit(task);
  }

  /** The JDK raises it on first use, and streams keep the value that they saw first. */
  @Hook(value = AFTER, type = POOL)
  public static int getCommonPoolParallelism(int real) {
    return 1;
  }

  @Hook(value = AFTER, type = TIMER, methods = "<init>", anyArguments = true)
  public static void timerCreated(Object timer) {
    PoolHooks.created(timer);
  }

  /** The copy of a static timer, whose own thread is not simulated. */
  @Hook(
      value = RECEIVER,
      type = TIMER,
      methods = {"schedule", "scheduleAtFixedRate", "cancel", "purge"})
  public static Timer ownTimer(Timer timer) {
    Task me = Task.active();
    return me == null || !PoolHooks.isStatic(me, timer)
        ? timer
        : me.group.local(timer, Timer.class, () -> new Timer("static-timer", true));
  }

  /** For each read of a static field in which Reactor caches a scheduler. */
  public static AtomicReference<?> ownCache(AtomicReference<?> shared) {
    Task me = Task.active();
    return me == null
        ? shared
        : me.group.local(shared, AtomicReference.class, AtomicReference::new);
  }
}
