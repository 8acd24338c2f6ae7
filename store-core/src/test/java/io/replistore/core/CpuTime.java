package io.replistore.core;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import org.junit.jupiter.api.function.Executable;

/** Measures the cost of code, which unlike its duration does not grow on a busy machine. */
public final class CpuTime {
  private CpuTime() {}

  /** The CPU time that the calling thread spends in {@code work}. */
  public static Duration of(Executable work) throws Throwable {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadCpuTime();
    work.execute();
    return Duration.ofNanos(threads.getCurrentThreadCpuTime() - before);
  }
}
