package io.replistore.core.internal.common.threads;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Inspects the stack of a thread that runs application code. */
public final class StackInspector {
  private static final String[] OF_THE_JDK = {"java.", "javax.", "jdk.", "sun.", "com.sun."};
  private static final String[] OF_THE_LIBRARY = {
    "io.replistore.api.", "io.replistore.core.", "io.replistore.raft."
  };

  private static final String[] OF_IO = {"sun.nio.ch.", "java.net."};

  private StackInspector() {}

  /**
   * Whether {@code thread} waits for a socket, a channel or DNS, which leaves it {@code RUNNABLE}.
   * Other native code, such as a scan of RocksDB, uses the CPU.
   */
  static boolean isInIo(Thread thread) {
    StackTraceElement[] frames = thread.getStackTrace();
    return frames.length > 0 && frames[0].isNativeMethod() && isOf(frames[0], OF_IO);
  }

  /**
   * Whether {@code thread} is exiting the JVM. It then waits for the shutdown hooks, which may be
   * closing the very store that would wait for it.
   */
  public static boolean isExiting(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame ->
            frame.getClassName().equals("java.lang.Runtime")
                && frame.getMethodName().equals("exit"));
  }

  /** Whether {@code thread} waits for a monitor or a lock that the calling thread holds. */
  public static boolean waitsForCaller(Thread thread) {
    if (thread.getState() != Thread.State.BLOCKED
        && !(LockSupport.getBlocker(thread) instanceof AbstractOwnableSynchronizer)) {
      return false;
    }
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
    return info != null && info.getLockOwnerId() == Thread.currentThread().threadId();
  }

  /**
   * The frame at which {@code thread} entered application code. If the listener is a JDK method,
   * that method.
   */
  static String entry(Thread thread) {
    StackTraceElement[] frames = thread.getStackTrace();
    String afterLibrary = "";
    for (int i = frames.length - 1; i >= 0; i--) {
      boolean isLibrary = isOf(frames[i], OF_THE_LIBRARY);
      if (!isLibrary && !isOf(frames[i], OF_THE_JDK)) {
        return text(frames[i]);
      }
      if (!isLibrary && i + 1 < frames.length && isOf(frames[i + 1], OF_THE_LIBRARY)) {
        afterLibrary = text(frames[i]);
      }
    }
    return afterLibrary;
  }

  private static String text(StackTraceElement frame) {
    // Omit the class loader and module names that the frame's own toString() includes.
    return new StackTraceElement(
            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
        .toString();
  }

  private static boolean isOf(StackTraceElement frame, String[] prefixes) {
    return Stream.of(prefixes).anyMatch(frame.getClassName()::startsWith);
  }
}
