package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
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
    List<Integer> ports = place.ports();
    for (int i = 0; i < SIZE; i++) {
      Path directory = Files.createDirectories(place.directory().resolve("m" + i));
      Files.writeString(directory.resolve("myid"), Integer.toString(i));
      int clientPort = ports.get(i + 2 * SIZE);
      String own = "dataDir=%s%nclientPort=%d%n".formatted(directory, clientPort);
      Path settings =
          Files.writeString(directory.resolve("zoo.cfg"), SETTINGS + ensemble(place, i) + own);
      servers.put(
          clientPort, ChildProcess.interactive(command.apply(List.of(settings.toString()))));
      addresses.add("127.0.0.1:" + place.routes().get(i + 2 * SIZE));
    }
  }

  /** A server that another process owns. */
  ZooKeeperServers(String running) {
    addresses.add(running);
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
   * Runs a server.
   *
   * @param args the file with its settings
   */
  public static void main(String[] args) throws IOException {
    new Thread(() -> QuorumPeerMain.main(args)).start();
    while (System.in.read() >= 0) {}
    System.exit(0);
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
