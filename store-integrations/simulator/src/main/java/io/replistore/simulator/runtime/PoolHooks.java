package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The hooks that keep the threads of pools in the right process. */
public final class PoolHooks {
  private static final String POOL = "java.util.concurrent.ThreadPoolExecutor";
  private static final String FUTURE = "java.util.concurrent.CompletableFuture";

  private PoolHooks() {}

  @Hook(value = AFTER, type = POOL, methods = "<init>", anyArguments = true)
  public static void created(Object pool) {
    Task me = Task.active();
    if (me != null) {
      me.scheduler.pools.put(pool, me.group);
    }
  }

  /** A pool's threads belong to the process that created it, not to the submitting one. */
  @Hook(value = BEFORE, type = POOL, anyArguments = true)
  public static void addWorker(Object pool) {
    Task me = Task.active();
    if (me != null) {
      me.startsFor = me.scheduler.pools.getOrDefault(pool, me.scheduler.test());
      if (me.startsFor.isDead && !me.isKilled) {
        me.scheduler.onHandOff(
            new AssertionError(
                "cannot be simulated: an executor that is shared through a static field was given"
                    + " work here, but it has ended with process "
                    + me.startsFor.name
                    + ", which created it; create one executor per process"));
      }
    }
  }

  @Hook(value = AFTER, type = POOL, methods = "addWorker", anyArguments = true)
  public static void workerAdded(Object pool) {
    Task me = Task.active();
    if (me != null) {
      me.startsFor = null;
    }
  }

  /** Whether {@code pool} was created outside of the present run. */
  public static boolean isStatic(Task me, Object pool) {
    return !me.scheduler.pools.containsKey(pool);
  }

  /** The timer thread of futures would be shared by all processes. */
  @Hook(value = INSTEAD, type = FUTURE)
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit) {
    unlessDone(future, timeout, unit, () -> future.completeExceptionally(new TimeoutException()));
    return future;
  }

  @Hook(value = INSTEAD, type = FUTURE)
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
    unlessDone(future, timeout, unit, () -> future.complete(value));
    return future;
  }

  @Hook(value = INSTEAD, type = FUTURE)
  public static Executor delayedExecutor(long delay, TimeUnit unit) {
    return delayedExecutor(delay, unit, Runnable::run);
  }

  @Hook(value = INSTEAD, type = FUTURE)
  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    return work -> unlessDone(new CompletableFuture<>(), delay, unit, () -> executor.execute(work));
  }

  private static void unlessDone(
      CompletableFuture<?> future, long timeout, TimeUnit unit, Runnable action) {
    Runnable timer =
        () -> {
          try {
            future.get(timeout, unit);
          } catch (TimeoutException e) {
            action.run();
          } catch (ExecutionException | CancellationException | InterruptedException e) {
            // It is done, or the process was killed.
          }
        };
    Thread thread = new Thread(timer, "future-timer");
    thread.setDaemon(true);
    thread.start();
  }
}
