package io.replistore.bench.compare;

import io.replistore.server.Main;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An etcd-compatible cluster on loopback; members are identified by client endpoint. They run etcd
 * or {@code store-server}, which has the same flags.
 */
final class EtcdServers implements Restartable {
  private static final String BINARY = System.getProperty("etcd", "etcd");
  private static final String SHARED = "bench.endpoints";
  private static final int DEFAULT_SNAPSHOT_COUNT = 100_000;

  private final Map<String, ChildProcess> members = new LinkedHashMap<>();
  private final List<String> endpoints = new ArrayList<>();
  private final Place place;

  private EtcdServers(Place place, int size, UnaryOperator<List<String>> command)
      throws IOException {
    this.place = place;
    String peers = String.join(",", place.members(size)).replace("=", "=" + place.scheme());
    for (int i = 0; i < size; i++) {
      String endpoint = url(place.routes(), size + i);
      endpoints.add(endpoint);
      members.put(endpoint, ChildProcess.program(command.apply(flags(i, size + i, peers))));
    }
  }

  /** A cluster that another process owns. */
  EtcdServers(Place place, List<String> running) {
    this.place = place;
    endpoints.addAll(running);
  }

  /** The cluster that the parent process has started, and keeps running; see {@link #sharing}. */
  static EtcdServers shared(Place place) {
    String running = Objects.requireNonNull(System.getProperty(SHARED), SHARED);
    return new EtcdServers(place, List.of(running.split(",", -1)));
  }

  /** The JVM option that makes this cluster the {@link #shared} one of a child process. */
  String sharing() {
    return "-D" + SHARED + "=" + String.join(",", endpoints);
  }

  /** Starts etcd with default settings, except for the quota. */
  static EtcdServers etcd(Place place, int size) throws IOException {
    return new EtcdServers(
        place,
        size,
        flags ->
            Stream.concat(Stream.of(binary().orElseThrow().toString()), flags.stream()).toList());
  }

  /**
   * Starts members of Replistore in the same way, with the options that the build names for them.
   */
  static EtcdServers replistore(Place place, int size) throws IOException {
    List<String> options =
        Arrays.stream(System.getProperty("server.jvm.args", "").split(" ", -1))
            .filter(option -> !option.isEmpty())
            .toList();
    return new EtcdServers(
        place, size, flags -> ChildProcess.javaCommand(options, Main.class, flags));
  }

  /** The etcd binary: from the system property {@code etcd}, or on the PATH. */
  static Optional<Path> binary() {
    return Arrays.stream(
            ("." + File.pathSeparator + System.getenv("PATH")).split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder).resolve(BINARY))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private String url(List<Integer> ports, int index) {
    return place.scheme() + "127.0.0.1:" + ports.get(index);
  }

  private List<String> flags(int number, int clientPortIndex, String peers) {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--name=m" + number,
                "--data-dir=" + place.directory().resolve("m" + number),
                "--initial-cluster=" + peers,
                "--listen-peer-urls=" + url(place.ports(), number),
                "--initial-advertise-peer-urls=" + url(place.routes(), number),
                "--listen-client-urls=" + url(place.ports(), clientPortIndex),
                "--advertise-client-urls=" + url(place.routes(), clientPortIndex),
                "--snapshot-count="
                    + Integer.getInteger(Maintained.SNAPSHOT_PUTS, DEFAULT_SNAPSHOT_COUNT),
                "--quota-backend-bytes=" + (8L << 30)));
    Certificates tls = tls();
    if (tls != null) {
      for (String prefix : List.of("--", "--peer-")) {
        flags.add(prefix + "cert-file=" + tls.identity());
        flags.add(prefix + "key-file=" + tls.identity());
        flags.add(prefix + "trusted-ca-file=" + tls.ca());
        flags.add(prefix + "client-cert-auth=true");
      }
    }
    return flags;
  }

  @Nullable Certificates tls() {
    return place.tls();
  }

  @Override
  public int clientPort(int index) {
    return place.routes().get(endpoints.size() + index);
  }

  @Override
  public int leader() throws Exception {
    return endpoints.indexOf(EtcdClient.leader(this));
  }

  @Override
  public void stop(int index) throws IOException, InterruptedException {
    Objects.requireNonNull(members.get(endpoints.get(index))).close();
  }

  @Override
  public void start(int index) throws IOException {
    String endpoint = endpoints.get(index);
    members.put(endpoint, Objects.requireNonNull(members.get(endpoint)).startAgain());
  }

  @Override
  public void awaitReady(int index) throws Exception {
    new EtcdClient(new EtcdServers(place, List.of(endpoints.get(index)))).close();
  }

  List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  /** The index of the first member's latest snapshot; etcd names them {@code term-index.snap}. */
  long snapshotIndex() throws IOException {
    try (Stream<Path> files = Files.list(place.directory().resolve("m0/member/snap"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".snap"))
          .mapToLong(name -> Long.parseLong(name.split("[-.]", -1)[1], 16))
          .max()
          .orElse(0);
    }
  }

  void kill(String endpoint) throws InterruptedException {
    Objects.requireNonNull(members.get(endpoint)).kill();
  }

  @Override
  public List<ProcessHandle> processes() {
    return members.values().stream().map(ChildProcess::handle).toList();
  }

  @Override
  public void close() throws IOException, InterruptedException {
    for (ChildProcess member : members.values()) {
      member.close();
    }
  }
}
