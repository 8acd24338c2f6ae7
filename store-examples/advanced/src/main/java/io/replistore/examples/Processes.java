package io.replistore.examples;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The child JVMs of an example, by name. Closing kills them. */
final class Processes implements AutoCloseable {
  private final Map<String, Process> running = new HashMap<>();

  /** Runs {@code main} with the arguments {@code first} and {@code name}. */
  void start(Class<?> main, String first, String name) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", // this and the next option shorten the start
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName(),
            first,
            name);
    running.put(name, command.redirectError(Redirect.INHERIT).start());
  }

  /** Writes a byte to the standard input of a process. */
  void signal(String name) throws IOException {
    OutputStream input = process(name).getOutputStream();
    input.write('\n');
    input.flush();
  }

  /** Shuts a process down gracefully, by closing its standard input. */
  void stop(String name) throws IOException, InterruptedException {
    process(name).getOutputStream().close();
    process(name).waitFor();
  }

  /** The same as {@code kill -9}. */
  void kill(String name) {
    process(name).destroyForcibly().onExit().join();
  }

  /** In a child: waits for {@link #stop}, or for the end of the parent. */
  static void awaitShutdown() throws IOException {
    System.in.transferTo(OutputStream.nullOutputStream());
  }

  private Process process(String name) {
    return Objects.requireNonNull(running.get(name), name);
  }

  @Override
  public void close() {
    running.keySet().forEach(this::kill);
  }
}
