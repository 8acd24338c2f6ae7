package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three ZooKeeper servers on loopback. As a program, runs one of them until stdin closes. */
final class ZooKeeperServers implements AutoCloseable {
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

  private final Map<Integer, ChildProcess> servers = new LinkedHashMap<>();
  private final List<String> addresses = new ArrayList<>();

  /** Starts them with the settings that ZooKeeper's guide recommends. */
  ZooKeeperServers(Place place) throws IOException {
    this(place, args -> ChildProcess.javaCommand(List.of(), ZooKeeperServers.class, args));
  }

  /** {@code command} turns the arguments of {@link #main} into a command line. */
  ZooKeeperServers(Place place, UnaryOperator<List<String>> command) throws IOException {
    for (int i = 0; i < SIZE; i++) {
      add(place, i, ChildProcess.interactive(command.apply(List.of(configure(place, i)))));
    }
  }

  /** A server that another process owns. */
  ZooKeeperServers(String running) {
    addresses.add(running);
  }

  /** Replaces the ensemble with one at {@code place}, in the same JVMs. */
  void moveTo(Place place) throws IOException {
    List<ChildProcess> running = List.copyOf(servers.values());
    servers.clear();
    addresses.clear();
    for (int i = 0; i < SIZE; i++) {
      running.get(i).send(configure(place, i));
      add(place, i, running.get(i));
    }
  }

  private void add(Place place, int index, ChildProcess server) {
    servers.put(place.ports().get(index + 2 * SIZE), server);
    addresses.add("127.0.0.1:" + place.routes().get(index + 2 * SIZE));
  }

  /** Returns the file with the settings of that server. */
  private static String configure(Place place, int index) throws IOException {
    Path directory = Files.createDirectories(place.directory().resolve("m" + index));
    Files.writeString(directory.resolve("myid"), Integer.toString(index));
    String own =
        "dataDir=%s%nclientPort=%d%n".formatted(directory, place.ports().get(index + 2 * SIZE));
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

  /** The index of the leader. */
  int leader() throws IOException {
    List<Integer> ports = List.copyOf(servers.keySet());
    for (int i = 0; i < SIZE; i++) {
      if (leads(ports.get(i))) {
        return i;
      }
    }
    throw new IllegalStateException("the ensemble has no leader");
  }

  private static boolean leads(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write("srvr".getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII).contains("Mode: leader");
    }
  }

  List<ProcessHandle> processes() {
    return servers.values().stream().map(ChildProcess::handle).toList();
  }

  @Override
  public void close() throws IOException, InterruptedException {
    for (ChildProcess server : servers.values()) {
      server.close();
    }
  }
}
