package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import java.util.Objects;

/** The hooks for instructions, which the agent inserts by name, and those for monitors. */
public final class CodeHooks {
  private static final String OBJECT = "java.lang.Object";
  private static final String LOG_FORMATTER = "org.slf4j.helpers.MessageFormatter";
  private static final String LOG = "io.replistore.api.internal.Log";
  private static final String SHARED_EXECUTOR =
      "io.replistore.raft.internal.io.jraft.node.SharedExecutor";
  private static final String POOLED_BUFFER =
      "io.replistore.raft.internal.common.wire.HessianWriter$Buffer";

  private CodeHooks() {}

  /** Before a volatile access, a monitor, or a call into {@code java.util.concurrent}. */
  public static void point(int place) {
    Task me = Task.active();
    if (me != null) {
      me.scheduler.point(me, place);
    }
  }

  /** Before each catch and finally block. */
  public static void handler() {
    Task me = Task.active();
    if (me != null) {
      me.checkAlive();
    }
  }

  /**
   * Begins code that must not affect the run, such as a toString() that the log level decides on.
   */
  @Hook(value = BEFORE, type = LOG_FORMATTER, methods = "safeObjectAppend", anyArguments = true)
  public static void beginQuiet() {
    Task me = Task.current();
    if (me != null) {
      me.quiet++;
    }
  }

  @Hook(value = AFTER, type = LOG_FORMATTER, methods = "safeObjectAppend", anyArguments = true)
  public static void endQuiet() {
    Task me = Task.current();
    if (me != null) {
      me.quiet--;
    }
  }

  /** The store's log calls toString() itself, if the level is enabled. */
  @Hook(value = BEFORE, type = LOG, methods = "escaped", anyArguments = true)
  public static void beginEscaping() {
    beginQuiet();
  }

  @Hook(value = AFTER, type = LOG, methods = "escaped", anyArguments = true)
  public static void endEscaping() {
    endQuiet();
  }

  /** A Raft group is registered only in the first run of a JVM. */
  @Hook(value = BEFORE, type = SHARED_EXECUTOR, methods = "register", anyArguments = true)
  public static void beginRegistration() {
    beginQuiet();
  }

  @Hook(value = AFTER, type = SHARED_EXECUTOR, methods = "register", anyArguments = true)
  public static void endRegistration() {
    endQuiet();
  }

  /** Whether a buffer is kept depends on how it has grown, also in earlier runs. */
  @Hook(value = BEFORE, type = POOLED_BUFFER, methods = "release", anyArguments = true)
  public static void beginRelease() {
    beginQuiet();
  }

  @Hook(value = AFTER, type = POOLED_BUFFER, methods = "release", anyArguments = true)
  public static void endRelease() {
    endQuiet();
  }

  public static void monitorEnter(Object object) {
    Objects.requireNonNull(object);
    Task me = Task.current();
    if (me != null) {
      me.scheduler.monitors.enter(me, object);
    }
  }

  public static void monitorExit() {
    Task me = Task.current();
    if (me != null) {
      me.scheduler.monitors.exit(me);
    }
  }

  @Hook(value = INSTEAD, type = "java.lang.Thread")
  public static boolean holdsLock(Object object) {
    Task me = Task.current();
    return me == null || me.scheduler.monitors.isHeld(me, object);
  }

  @Hook(value = INSTEAD, type = OBJECT, methods = "wait")
  public static void await(Object object) throws InterruptedException {
    await(object, 0, 0);
  }

  @Hook(value = INSTEAD, type = OBJECT, methods = "wait")
  public static void await(Object object, long millis) throws InterruptedException {
    await(object, millis, 0);
  }

  /** A thread that is not simulated holds no real monitor, so it wakes up spuriously. */
  @Hook(value = INSTEAD, type = OBJECT, methods = "wait")
  public static void await(Object object, long millis, int nanos) throws InterruptedException {
    Task me = Task.current();
    if (me == null) {
      Thread.sleep(1);
    } else {
      me.scheduler.monitors.await(me, object, ThreadHooks.timeout(millis, nanos));
    }
  }

  @Hook(value = INSTEAD, type = OBJECT, methods = "notify")
  public static void signal(Object object) {
    Task me = Task.current();
    if (me != null) {
      me.scheduler.monitors.signal(me, object, false);
    }
  }

  @Hook(value = INSTEAD, type = OBJECT, methods = "notifyAll")
  public static void signalAll(Object object) {
    Task me = Task.current();
    if (me != null) {
      me.scheduler.monitors.signal(me, object, true);
    }
  }
}
