package io.replistore.examples.service;

import java.io.File;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** One instance of {@link SettingsService}, which can be restarted after it exits. */
final class ServiceProcess {
  private final Path log;
  private final List<String> command = new ArrayList<>();
  private Process process;

  /**
   * Starts one with the JDK and the classes of this process, or from the jar that the property
   * {@code service.jar} names.
   *
   * @param log the file for its output
   */
  ServiceProcess(Path log, List<String> arguments) throws IOException {
    this.log = log;
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xms160m", "-Xmx160m"));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")); // for a faster start
    command.add("--enable-native-access=ALL-UNNAMED");
    String jar = System.getProperty("service.jar");
    command.addAll(
        jar == null
            ? List.of("-cp", classPath(), SettingsService.class.getName())
            : List.of("-jar", jar));
    command.addAll(arguments);
    process = begin();
  }

  /** The class path of this process, whether Maven or a shell started it. */
  private static String classPath() {
    return ServiceProcess.class.getClassLoader() instanceof URLClassLoader loader
        ? Arrays.stream(loader.getURLs())
            .map(url -> new File(url.getPath()).getPath())
            .collect(Collectors.joining(File.pathSeparator))
        : System.getProperty("java.class.path");
  }

  private Process begin() throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  /** Restarts the process with its existing data. */
  void restart() throws IOException {
    process = begin();
  }

  /** Kills the process to simulate a crash. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Stops the process gracefully, and waits for it to exit. */
  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }
}
