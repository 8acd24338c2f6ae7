package io.replistore.server;

import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A single-member {@code store-server} in a separate process. */
final class ServerProcess implements AutoCloseable {
  private final Process process;
  private final Path output;
  private final int clientPort;

  private ServerProcess(Process process, Path output, int clientPort) {
    this.process = process;
    this.output = output;
    this.clientPort = clientPort;
  }

  /**
   * Starts the server, and waits until it serves.
   *
   * @param scheme of the client URL: http or https
   */
  static ServerProcess start(Path directory, String scheme, String... flags) throws IOException {
    return start(java(), directory, scheme, flags);
  }

  /** The main class in a JVM, without the launcher. */
  static ProcessBuilder java() {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    java.environment().remove("NOTIFY_SOCKET");
    return java;
  }

  /** Starts the server through {@code program}, to which the flags are appended. */
  static ServerProcess start(ProcessBuilder program, Path directory, String scheme, String... flags)
      throws IOException {
    List<Integer> ports = LoopbackPorts.free(2);
    String peer = "http://127.0.0.1:" + ports.get(0);
    String client = scheme + "://127.0.0.1:" + ports.get(1);
    Path output = directory.resolve("output");
    List<String> command = program.command();
    command.add("--name=a");
    command.add("--data-dir=" + directory.resolve("data"));
    command.add("--listen-peer-urls=" + peer);
    command.add("--initial-advertise-peer-urls=" + peer);
    command.add("--initial-cluster=a=" + peer);
    command.add("--listen-client-urls=" + client);
    command.add("--advertise-client-urls=" + client);
    Stream.of(flags).forEach(command::add);
    Process process = program.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    ServerProcess started = new ServerProcess(process, output, ports.get(1));
    await().until(() -> started.output().contains("ready to serve") || !process.isAlive());
    return started;
  }

  String output() throws IOException {
    return Files.readString(output);
  }

  long pid() {
    return process.pid();
  }

  int clientPort() {
    return clientPort;
  }

  /** Stops the server gracefully, and returns its exit status. */
  int stop() throws InterruptedException {
    process.destroy();
    return process.waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
