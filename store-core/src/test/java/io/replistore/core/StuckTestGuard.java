package io.replistore.core;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;

/**
 * Terminates the JVM of a stuck test, after printing thread dumps of it and its child processes.
 * Otherwise the build would hang without diagnostics. JUnit loads this extension as a service, in
 * store-raft too.
 *
 * <p>{@code -Dreplistore.stuck=60} allows a test 60 minutes, for runs with many seeds.
 */
public final class StuckTestGuard
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        InvocationInterceptor {
  private static final Duration TIMEOUT = Duration.ofMinutes(Long.getLong("replistore.stuck", 10L));

  /** A simulation has its own watchdog, and a campaign runs for its configured duration. */
  private static final boolean IS_SIMULATION =
      Stream.of("replistore.simulator.worker", "replistore.seeds", "replistore.minutes")
          .anyMatch(property -> System.getProperty(property) != null);

  private static final ScheduledExecutorService CLOCK =
      Executors.newScheduledThreadPool(
          2,
          task -> {
            Thread thread = new Thread(task, "stuck-test-guard");
            thread.setDaemon(true);
            thread.setPriority(Thread.MAX_PRIORITY);
            return thread;
          });

  private static ScheduledFuture<?> alarm = CLOCK.schedule(() -> {}, 0, TimeUnit.SECONDS);

  @Override
  public void beforeAll(ExtensionContext context) {
    watch(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    watch(context);
  }

  /** The callbacks surround a whole test factory, which may have hundreds of tests. */
  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
      throws Throwable {
    watch(context);
    invocation.proceed();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    watch(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    watch(context);
  }

  /** Such a test has a watchdog for each of its seeds. */
  private static boolean isSimulated(ExtensionContext context) {
    return context.getTestMethod().stream()
        .flatMap(method -> Stream.of(method.getAnnotations()))
        .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Simulated"));
  }

  /** The next phase, including JVM shutdown, gets the full timeout again. */
  private static void watch(ExtensionContext context) {
    if (IS_SIMULATION) {
      return;
    }
    synchronized (StuckTestGuard.class) {
      if (isSimulated(context)) {
        alarm.cancel(false);
      } else {
        onProgress(context.getUniqueId());
      }
    }
  }

  /** A test with many long steps calls this for each, and so gets the full timeout for it. */
  public static synchronized void onProgress(String step) {
    alarm.cancel(false);
    alarm = CLOCK.schedule(() -> end(step), TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static void end(String name) {
    // The build sends System.err to a file, but this failure belongs on the console.
    System.setErr(new PrintStream(new FileOutputStream(FileDescriptor.err)));
    ProcessHandle.current().descendants().forEach(StuckTestGuard::printThreads);
    Map<Thread, StackTraceElement[]> stacks = Thread.getAllStackTraces();
    stacks.keySet().stream()
        .sorted(Comparator.comparing(thread -> thread.getName().equals("main")))
        .map(thread -> describe(thread, stacks.get(thread)))
        .forEach(System.err::println);
    System.err.println("no progress for " + TIMEOUT.toMinutes() + " minutes after " + name);
    System.err.flush();
    Runtime.getRuntime().halt(1);
  }

  private static void printThreads(ProcessHandle child) {
    String jstack = Path.of(System.getProperty("java.home"), "bin", "jstack").toString();
    try {
      Process process =
          new ProcessBuilder(jstack, Long.toString(child.pid())).redirectErrorStream(true).start();
      process.getOutputStream().close();
      CLOCK.schedule(process::destroyForcibly, 20, TimeUnit.SECONDS);
      System.err.println(child.info() + "\n" + new String(process.getInputStream().readAllBytes()));
    } catch (IOException e) {
      System.err.println(child.info() + " returned no thread dump: " + e);
    }
  }

  /** Only the top frames: the rest belong to JUnit. */
  private static String describe(Thread thread, StackTraceElement[] stack) {
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
    String held =
        info == null ? "" : " for " + info.getLockName() + " of " + info.getLockOwnerName();
    return Stream.of(stack)
        .limit(12)
        .map(frame -> "\n    at " + frame)
        .collect(Collectors.joining("", thread.getName() + " " + thread.getState() + held, ""));
  }
}
