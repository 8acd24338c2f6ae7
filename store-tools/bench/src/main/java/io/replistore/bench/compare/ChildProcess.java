package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.bench.engine.ScratchDirectory;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process that this one has started, and that does not outlive it. */
final class ChildProcess implements AutoCloseable {
  private final ProcessBuilder builder;
  private final Process process;
  private final boolean endsWithInput;

  /** The files that Java children start from, as in an application's container image. */
  static final class Image {
    /** Only jars: directories load differently, and an AOT cache rejects them. */
    static final String CLASS_PATH =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Files.isDirectory(Path.of(entry)) ? jar(entry) : entry)
            .collect(Collectors.joining(File.pathSeparator));

    private static final Map<List<String>, Path> CACHES = new HashMap<>();

    private Image() {}

    /** Uncompressed, like the released jars. */
    private static String jar(String classes) {
      String jar = newFile(".jar").toString();
      ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
      if (tool.run(System.out, System.err, "-c0f", jar, "-C", classes, ".") != 0) {
        throw new IllegalStateException("cannot pack " + classes);
      }
      return jar;
    }

    private static Path newFile(String suffix) {
      try {
        Path file = Files.createTempFile("replistore-bench-", suffix);
        file.toFile().deleteOnExit();
        return file;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /**
     * Adds an AOT cache to a Java command. The first call creates it by running {@code training}
     * with the command's options and a temporary directory as its argument.
     */
    static List<String> withAotCache(List<String> command, Class<?> training) {
      List<String> options = command.subList(1, command.indexOf("-cp"));
      Path cache =
          CACHES.computeIfAbsent(javaCommandWithOnly(options, training, List.of()), Image::train);
      List<String> cached = new ArrayList<>(command);
      // With this mode, a rejected cache fails the run instead of falsifying it.
      cached.addAll(1, List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache));
      return cached;
    }

    private static Path train(List<String> training) {
      Path cache = newFile(".aot");
      try (ScratchDirectory data = new ScratchDirectory()) {
        List<String> command = new ArrayList<>(training);
        command.addAll(
            1,
            List.of(
                "-XX:AOTCacheOutput=" + cache,
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching",
                "-XX:-AOTRecordTraining"));
        command.add(data.path().toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
          throw new IOException("the training run failed: " + output);
        }
        return cache;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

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
    command.addAll(List.of("-cp", Image.CLASS_PATH, main.getName()));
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
