package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process that this one has started, and that does not outlive it. */
final class ChildProcess implements AutoCloseable {
  private final Process process;
  private final boolean endsWithInput;

  private ChildProcess(Process process, boolean endsWithInput) {
    this.process = process;
    this.endsWithInput = endsWithInput;
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Starts a program that ends at SIGTERM. */
  static ChildProcess program(List<String> command) throws IOException {
    return new ChildProcess(
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start(),
        false);
  }

  /**
   * Starts a class that exits when stdin closes, with this process's JVM, options and classpath.
   */
  static ChildProcess java(Class<?> main, List<String> args) throws IOException {
    return new ChildProcess(
        new ProcessBuilder(javaCommand(List.of(), main, args))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start(),
        true);
  }

  /** The command to run a class with this process's JVM and classpath, and additional options. */
  static List<String> javaCommand(List<String> jvmOptions, Class<?> main, List<String> args) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(args);
    return command;
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  BufferedWriter input() {
    return process.outputWriter(UTF_8);
  }

  BufferedReader output() {
    return process.inputReader(UTF_8);
  }

  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() throws IOException, InterruptedException {
    if (endsWithInput) {
      process.getOutputStream().close();
    } else {
      process.destroy();
    }
    process.waitFor();
  }
}
