package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

/** Three ZooKeeper servers on loopback. As a program, runs one of them until stdin closes. */
final class ZooKeeperServers implements Restartable {
  private static final int SIZE = 3;
  private static final String SETTINGS =
      """
      tickTime=2000
      initLimit=10
      syncLimit=5
      maxClientCnxns=0
      admin.enableServer=false
      4lw.commands.whitelist=srvr
      """;
  private static final long POLL_MILLIS = 50;
  private static final int POLLS_MAX = 1_200;
  private static final int STATUS_TIMEOUT_MILLIS = 3_000;

  private final Map<Integer, ChildProcess> servers = new LinkedHashMap<>();
  private final List<String> addresses = new ArrayList<>();
  private Place place;

  /** A training run for an AOT cache, like Replistore's: an ensemble in one JVM that writes. */
  static final class Training {
    private Training() {}

    public static void main(String[] args) throws Exception {
      Place place = Place.in(Path.of(args[0]));
      for (int i = 0; i < SIZE; i++) {
        start(configure(place, i));
      }
      String address = "127.0.0.1:" + place.ports().get(2 * SIZE);
      ZooKeeperClient.putOnce(new ZooKeeperServers(place, address));
      System.exit(0);
    }
  }

  /** Starts them with the settings that ZooKeeper's guide recommends. */
  ZooKeeperServers(Place place) throws IOException {
    this(place, args -> ChildProcess.javaCommand(List.of(), ZooKeeperServers.class, args));
  }

  /** {@code command} turns the arguments of {@link #main} into a command line. */
  ZooKeeperServers(Place place, UnaryOperator<List<String>> command) throws IOException {
    this.place = place;
    for (int i = 0; i < SIZE; i++) {
      add(i, ChildProcess.interactive(command.apply(List.of(configure(place, i)))));
    }
  }

  /** A server that another process owns. */
  ZooKeeperServers(Place place, String running) {
    this.place = place;
    addresses.add(running);
  }

  /** Replaces the ensemble with one at {@code place}, in the same JVMs. */
  void moveTo(Place place) throws IOException {
    this.place = place;
    List<ChildProcess> running = List.copyOf(servers.values());
    servers.clear();
    addresses.clear();
    for (int i = 0; i < SIZE; i++) {
      running.get(i).send(configure(place, i));
      add(i, running.get(i));
    }
  }

  private void add(int index, ChildProcess server) {
    servers.put(plaintextPort(index), server);
    addresses.add("127.0.0.1:" + clientPort(index));
  }

  /** Probes use this port, so that they do not warm up TLS. */
  private int plaintextPort(int index) {
    return place.ports().get(index + 2 * SIZE);
  }

  @Override
  public int clientPort(int index) {
    return place.routes().get(index + (tls() == null ? 2 : 3) * SIZE);
  }

  @Nullable Certificates tls() {
    return place.tls();
  }

  /** Returns the file with the settings of that server. */
  private static String configure(Place place, int index) throws IOException {
    Path directory = Files.createDirectories(place.directory().resolve("m" + index));
    Files.writeString(directory.resolve("myid"), Integer.toString(index));
    String own =
        "dataDir=%s%nclientPort=%d%n".formatted(directory, place.ports().get(index + 2 * SIZE));
    Certificates tls = place.tls();
    if (tls != null) {
      own +=
          """
          secureClientPort=%1$d
          serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
          ssl.keyStore.location=%2$s
          ssl.trustStore.location=%3$s
          sslQuorum=true
          ssl.quorum.keyStore.location=%2$s
          ssl.quorum.trustStore.location=%3$s
          """
              .formatted(place.ports().get(index + 3 * SIZE), tls.identity(), tls.ca());
    }
    return Files.writeString(directory.resolve("zoo.cfg"), SETTINGS + ensemble(place, index) + own)
        .toString();
  }

  /** A server binds the ports in its own line, and connects to those in the others. */
  private static String ensemble(Place place, int self) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < SIZE; i++) {
      List<Integer> ports = i == self ? place.ports() : place.routes();
      lines.append("server.%d=127.0.0.1:%d:%d%n".formatted(i, ports.get(i), ports.get(i + SIZE)));
    }
    return lines.toString();
  }

  /**
   * Runs a server. Each line of the input names the settings of one that replaces it.
   *
   * @param args the file with its settings
   */
  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    QuorumPeerMain server = start(args[0]);
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      server.close();
      server = start(line);
    }
    System.exit(0);
  }

  private static QuorumPeerMain start(String settings) throws Exception {
    QuorumPeerConfig config = new QuorumPeerConfig();
    config.parse(settings);
    QuorumPeerMain server = new QuorumPeerMain();
    new Thread(() -> run(server, config)).start();
    return server;
  }

  private static void run(QuorumPeerMain server, QuorumPeerConfig config) {
    try {
      server.runFromConfig(config);
    } catch (IOException | AdminServerException e) {
      throw new IllegalStateException("the ZooKeeper server failed", e);
    }
  }

  /** Where clients connect. */
  List<String> addresses() {
    return List.copyOf(addresses);
  }

  void killLeader() throws IOException, InterruptedException {
    List.copyOf(servers.values()).get(leader()).kill();
  }

  @Override
  public void stop(int index) throws IOException, InterruptedException {
    Objects.requireNonNull(servers.get(plaintextPort(index))).close();
  }

  @Override
  public void start(int index) throws IOException {
    int port = plaintextPort(index);
    servers.put(port, Objects.requireNonNull(servers.get(port)).startAgain());
  }

  @Override
  public void awaitReady(int index) throws IOException, InterruptedException {
    for (int poll = 0; !status(index).contains("Mode: "); poll++) {
      if (poll == POLLS_MAX) {
        throw new IOException("ZooKeeper server " + index + " did not become ready");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  @Override
  public int leader() throws IOException {
    for (int i = 0; i < SIZE; i++) {
      if (status(i).contains("Mode: leader")) {
        return i;
      }
    }
    throw new IllegalStateException("the ensemble has no leader");
  }

  private String status(int index) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), plaintextPort(index))) {
      socket.setSoTimeout(STATUS_TIMEOUT_MILLIS);
      socket.getOutputStream().write("srvr".getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    } catch (SocketException | SocketTimeoutException e) {
      return ""; // the server is still starting
    }
  }

  @Override
  public List<ProcessHandle> processes() {
    return servers.values().stream().map(ChildProcess::handle).toList();
  }

  @Override
  public void close() throws IOException, InterruptedException {
    for (ChildProcess server : servers.values()) {
      server.close();
    }
  }
}
