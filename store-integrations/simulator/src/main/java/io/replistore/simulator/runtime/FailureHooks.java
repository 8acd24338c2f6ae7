package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import java.security.CodeSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RunnableScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * The hooks that notice failures which the test would never see: assertions that are caught or
 * stored in a future, and exceptions that end a periodic job.
 */
public final class FailureHooks {
  private static final String FUTURE_TASK = "java.util.concurrent.FutureTask";

  /** A chain of causes can have a cycle. */
  private static final int CAUSES_MAX = 16;

  /** They catch assertions on behalf of the test, also in threads of their own. */
  private static final List<String> TEST_LIBRARIES =
      List.of("org.junit.", "org.assertj.", "org.awaitility.", "io.kotest.", "reactor.test.");

  private FailureHooks() {}

  /**
   * At the start of each catch block. The last block that catches an assertion decides on it.
   *
   * @param catchesAll whether the block is for {@code Throwable} or {@code Error}
   */
  public static void caught(Object thrown, boolean catchesAll) {
    Task me = Task.active();
    if (me == null) {
      return;
    }
    me.quiet++;
    try {
      Throwable assertion = assertionIn((Throwable) thrown);
      if (assertion != null) {
        onCaught(me, assertion, !catchesAll && thrown instanceof AssertionError);
      }
    } finally {
      me.quiet--;
    }
  }

  private static void onCaught(Task me, Throwable assertion, boolean isNamed) {
    List<Class<?>> stack =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames ->
                frames
                    .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                    .dropWhile(type -> type == FailureHooks.class)
                    .toList());
    if (isNamed || catchesForTheTest(me, stack)) {
      me.scheduler.lostFailures().remove(assertion);
    } else {
      String fate = "it was caught by " + stack.getFirst().getName();
      lose(me, assertion, assertion, fate + " and never reached the test");
    }
  }

  /** Whether the top of the stack is the test's code, or a helper that this code has called. */
  private static boolean catchesForTheTest(Task me, List<Class<?>> stack) {
    String catcher = stack.getFirst().getName();
    if (TEST_LIBRARIES.stream().anyMatch(catcher::startsWith)) {
      return true;
    }
    if (catcher.startsWith("java.")) {
      return false; // A future only stores it.
    }
    for (Class<?> type : stack) {
      String location = locationOf(type);
      if (location.equals(me.scheduler.lostFailures().testLocation)) {
        return true;
      }
      boolean isApplication =
          me.group != me.scheduler.test()
              && (location.endsWith("/") || location.contains("-SNAPSHOT"));
      if (isApplication || type.getName().startsWith("io.replistore.")) {
        return false;
      }
    }
    return false;
  }

  static String locationOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null ? "" : String.valueOf(source.getLocation());
  }

  /** The innermost one, because futures and reflection rethrow copies and wrappers. */
  static @Nullable Throwable assertionIn(@Nullable Throwable thrown) {
    Throwable assertion = null;
    Throwable cause = thrown;
    for (int i = 0; cause != null && i < CAUSES_MAX; i++, cause = cause.getCause()) {
      assertion = cause instanceof AssertionError ? cause : assertion;
    }
    return assertion;
  }

  private static void lose(Task me, Object key, Throwable failure, String fate) {
    me.quiet++;
    try {
      String problem = me + " threw " + failure.toString().strip() + "; " + fate;
      me.scheduler.lostFailures().add(me, key, problem, failure);
    } finally {
      me.quiet--;
    }
  }

  @Hook(value = BEFORE, type = "java.util.concurrent.CompletableFuture")
  public static void encodeThrowable(Throwable failure) {
    Task me = Task.active();
    if (me != null && !me.isKilled && failure instanceof AssertionError) {
      me.scheduler.fail(new AssertionError(me + " threw " + failure, failure));
    }
  }

  /** A parallel stream throws the first failure of its tasks to its caller, and drops the rest. */
  @Hook(value = BEFORE, type = "java.util.concurrent.ForkJoinTask")
  public static void trySetThrown(Object task, Throwable failure) {
    if (!task.getClass().getName().startsWith("java.util.stream.")) {
      stored(failure);
    }
  }

  private static void stored(Throwable failure) {
    Task me = Task.active();
    Throwable assertion = me == null || me.isKilled ? null : assertionIn(failure);
    if (me != null && assertion != null) {
      lose(me, assertion, assertion, "the result of its task never reached the test");
    }
  }

  @Hook(value = BEFORE, type = FUTURE_TASK)
  public static void setException(Object future, Throwable failure) {
    encodeThrowable(failure);
    stored(failure);
    Task me = Task.active();
    if (me != null
        && future instanceof RunnableScheduledFuture<?> job
        && job.isPeriodic()
        && !job.isCancelled()
        && !isEnding(me)) {
      lose(
          me,
          job,
          failure,
          "that has ended its periodic job for good. Catch the exception in the job, or read the"
              + " job's future");
    }
  }

  /** A job that is about to end anyway may fail on what was closed before it. */
  private static boolean isEnding(Task me) {
    return me.isKilled || me.group.isClosing || (me.pool != null && me.pool.isShutdown());
  }

  /** Code that reads the future of a job knows that the job has ended. */
  @Hook(
      value = BEFORE,
      type = FUTURE_TASK,
      methods = {"report", "exceptionNow"},
      anyArguments = true)
  public static void read(Object future) {
    Task me = Task.active();
    if (me != null) {
      me.scheduler.lostFailures().remove(future);
    }
  }

  @Hook(value = BEFORE, type = "java.util.concurrent.ThreadPoolExecutor", anyArguments = true)
  public static void runWorker(Object pool) {
    Task me = Task.current();
    if (me != null) {
      me.pool = (ExecutorService) pool;
    }
  }

  @Hook(value = BEFORE, type = "io.replistore.core.internal.engine.StoreEngine")
  public static void close(Object store) {
    Task me = Task.active();
    if (me != null) {
      me.group.isClosing = true;
    }
  }
}
