package io.replistore.core;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Appends the CPU seconds of each test class, including those of its child processes, to the file
 * that {@code -Dtest.cpu.file} names. It needs Linux, and a JVM that runs one class at a time.
 * JUnit loads this extension as a service.
 */
public final class CpuTimes implements BeforeAllCallback, AfterAllCallback {
  private static final String FILE = System.getProperty("test.cpu.file", "");
  private static final double TICKS_PER_SECOND = 100;

  /** The outermost class, whose time includes the classes that it nests or launches. */
  private static ExtensionContext measured;

  private static long ticksBefore;

  @Override
  public void beforeAll(ExtensionContext context) {
    synchronized (CpuTimes.class) {
      if (!FILE.isEmpty() && !Simulations.IS_WORKER && measured == null) {
        measured = context;
        ticksBefore = ticks();
      }
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    synchronized (CpuTimes.class) {
      if (context.equals(measured)) {
        measured = null;
        double seconds = Math.max(0, ticks() - ticksBefore) / TICKS_PER_SECOND;
        String line = context.getRequiredTestClass().getName() + " " + seconds + "\n";
        Files.writeString(Path.of(FILE), line, CREATE, APPEND);
      }
    }
  }

  private static long ticks() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.descendants()).mapToLong(CpuTimes::ticksOf).sum();
  }

  /** Unlike {@link ProcessHandle.Info}, this includes the children that have exited. */
  private static long ticksOf(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum(); // utime to cstime
    } catch (IOException e) {
      return 0; // It has just exited.
    }
  }
}
