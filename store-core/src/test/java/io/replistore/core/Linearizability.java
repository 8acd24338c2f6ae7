package io.replistore.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.datastructures.StressOptions;

/** Runs short random three-thread scenarios and searches for a linearization of each run. */
public final class Linearizability {
  private static final int PROGRAMS = 10;

  /** The number of runs per scenario. */
  private static final int RUNS = Boolean.getBoolean("replistore.full") ? 1_000 : 200;

  private Linearizability() {}

  /**
   * Fails if a run is not linearizable.
   *
   * <p>Starts a new JVM, because Lincheck instruments every loaded class. If one class cannot be
   * instrumented, such as a class of a loader that another test has closed, Lincheck retries them
   * one at a time, which can take over 20 minutes.
   *
   * @param operations the class that defines the operations, instantiated for each run
   * @param sequential the sequential specification
   */
  public static void check(Class<?> operations, Class<?> sequential) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-XX:"))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-ea",
            "-cp",
            System.getProperty("java.class.path"),
            Linearizability.class.getName(),
            operations.getName(),
            sequential.getName(),
            Integer.toString(RUNS)));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue()).withFailMessage(() -> output).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The child process. */
  public static void main(String[] args) throws ClassNotFoundException {
    // After a deadlock, the scenario's threads would keep the JVM running.
    Thread.currentThread()
        .setUncaughtExceptionHandler((thread, failure) -> {
          failure.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    new StressOptions()
        .iterations(PROGRAMS)
        .invocationsPerIteration(Integer.parseInt(args[2]))
        .threads(3)
        .actorsPerThread(3)
        .sequentialSpecification(Class.forName(args[1]))
        .check(Class.forName(args[0]));
  }
}
