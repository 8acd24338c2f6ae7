package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three members started with server flags, and third-party programs that use them. */
final class ServerCluster implements AutoCloseable {
  private static final int SIZE = 3;

  private final Path directory;
  private final String scheme;
  private final List<String> flags;
  private final List<Integer> ports;
  private final List<StoreServer> servers = new ArrayList<>();

  private ServerCluster(Path directory, String scheme, List<String> flags) throws IOException {
    this.directory = directory;
    this.scheme = scheme;
    this.flags = flags;
    this.ports = LoopbackPorts.free(2 * SIZE);
  }

  static ServerCluster open(Path directory) throws IOException {
    return open(directory, "http");
  }

  /**
   * Opens a cluster.
   *
   * @param scheme of the client URLs: http or https
   * @param flags additional flags for each member
   */
  static ServerCluster open(Path directory, String scheme, String... flags) throws IOException {
    ServerCluster cluster = new ServerCluster(directory, scheme, List.of(flags));
    for (int i = 0; i < SIZE; i++) {
      cluster.servers.add(cluster.open(i));
    }
    cluster.servers.forEach(StoreServer::awaitReady);
    return cluster;
  }

  private StoreServer open(int i) {
    return open("m" + i, ports.get(i), ports.get(SIZE + i), members(), "m" + i, "new");
  }

  /** Opens another member, whose data is below that of the cluster. */
  StoreServer open(String name, int peer, int client, String members, String data, String state) {
    List<String> all = new ArrayList<>(flags);
    all.add("--name=" + name);
    all.add("--data-dir=" + directory.resolve(data));
    all.add("--listen-peer-urls=http://127.0.0.1:" + peer);
    all.add("--initial-advertise-peer-urls=http://127.0.0.1:" + peer);
    all.add("--initial-cluster=" + members);
    all.add("--initial-cluster-state=" + state);
    all.add("--listen-client-urls=" + scheme + "://127.0.0.1:" + client);
    all.add("--advertise-client-urls=" + scheme + "://127.0.0.1:" + client);
    return StoreServer.open(Flags.of(all, Map.of()));
  }

  /** Closes all members, and reopens them at the same addresses. */
  void restart() {
    servers.forEach(StoreServer::close);
    servers.replaceAll(closed -> open(servers.indexOf(closed)));
    servers.forEach(StoreServer::awaitReady);
  }

  /** Closes each member in turn, runs an action without it, and reopens it at the same address. */
  void withoutEach(IntConsumer action) {
    for (int i = 0; i < SIZE; i++) {
      servers.get(i).close();
      action.accept(i);
      servers.set(i, open(i));
      servers.get(i).awaitReady();
    }
  }

  /** As in {@code --initial-cluster}. */
  String members() {
    return IntStream.range(0, SIZE)
        .mapToObj(i -> "m" + i + "=http://127.0.0.1:" + ports.get(i))
        .collect(Collectors.joining(","));
  }

  /** The client URLs. */
  List<String> endpoints() {
    return ports.subList(SIZE, 2 * SIZE).stream().map(port -> "127.0.0.1:" + port).toList();
  }

  /** Whether the program exists, on the PATH or at the given location. */
  static boolean isInstalled(String program) {
    return Stream.of(System.getenv("PATH").split(":"))
        .anyMatch(path -> Files.isExecutable(Path.of(path).resolve(program)));
  }

  /** What the program prints; it must succeed. */
  String run(Map<String, String> environment, List<String> command) throws Exception {
    Path output = Files.createTempFile(directory, "out", ".txt");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.redirectOutput(output.toFile()).start();
    boolean isOver = process.waitFor(2, TimeUnit.MINUTES);
    process.destroyForcibly();
    String text = Files.readString(output, StandardCharsets.UTF_8);
    assertThat(isOver).as(text).isTrue();
    assertThat(process.exitValue()).as(text).isZero();
    return text;
  }

  @Override
  public void close() {
    servers.forEach(StoreServer::close);
  }
}
