package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process that this one has started, and that does not outlive it. */
final class ChildProcess implements AutoCloseable {
  private final ProcessBuilder builder;
  private final Process process;
  private final boolean endsWithInput;

  private ChildProcess(ProcessBuilder builder, boolean endsWithInput) throws IOException {
    this.builder = builder;
    this.process = builder.start();
    this.endsWithInput = endsWithInput;
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Starts a program that ends at SIGTERM. */
  static ChildProcess program(List<String> command) throws IOException {
    return new ChildProcess(
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD),
        false);
  }

  /**
   * Starts a class that exits when stdin closes, with this process's JVM, options and classpath.
   */
  static ChildProcess java(Class<?> main, List<String> args) throws IOException {
    return interactive(javaCommand(List.of(), main, args));
  }

  /** Starts a program that responds to lines on stdin, and exits when stdin closes. */
  static ChildProcess interactive(List<String> command) throws IOException {
    return new ChildProcess(
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT), true);
  }

  /** The command to run a class with this process's JVM and classpath, and additional options. */
  static List<String> javaCommand(List<String> jvmOptions, Class<?> main, List<String> args) {
    List<String> all = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
    all.addAll(jvmOptions);
    return javaCommandWithOnly(all, main, args);
  }

  /** The same without this process's options. */
  static List<String> javaCommandWithOnly(
      List<String> jvmOptions, Class<?> main, List<String> args) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(args);
    return command;
  }

  /** Starts a new process with the same command. */
  ChildProcess startAgain() throws IOException {
    return new ChildProcess(builder, endsWithInput);
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  void send(String line) throws IOException {
    BufferedWriter input = process.outputWriter(UTF_8);
    input.write(line);
    input.newLine();
    input.flush();
  }

  /** The next line of its output. */
  String receive() throws IOException {
    String line = process.inputReader(UTF_8).readLine();
    if (line == null) {
      throw new IOException("its process exited; see the output above");
    }
    return line;
  }

  String query(String line) throws IOException {
    send(line);
    return receive();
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
