package io.replistore.server;

import static java.util.stream.Collectors.joining;

import io.replistore.server.ctl.Ctl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The launcher's training run for the AOT cache: a temporary cluster that serves a few requests. It
 * reads neither the user's flags nor the environment.
 */
final class Training {
  private static final String HOST = "127.0.0.1";
  private static final List<String> COMMANDS =
      List.of("put k v", "get k", "get --prefix k", "del k", "member list", "endpoint status");

  private record Member(String name, String peerUrl, String clientUrl) {
    StoreServer open(Path directory, List<Member> all) {
      List<String> words =
          List.of(
              "--name=" + name,
              "--data-dir=" + directory.resolve(name),
              "--initial-cluster="
                  + all.stream().map(one -> one.name + "=" + one.peerUrl).collect(joining(",")),
              "--listen-peer-urls=" + peerUrl,
              "--initial-advertise-peer-urls=" + peerUrl,
              "--listen-client-urls=" + clientUrl,
              "--advertise-client-urls=" + clientUrl);
      Flags flags = Flags.of(words, Map.of());
      return flags.use(() -> StoreServer.open(flags));
    }
  }

  private Training() {}

  /** Trains in the directory that the only argument names. */
  public static void main(String[] arguments) throws InterruptedException {
    Main.main(new String[] {"--version"});
    Signals.exitGracefully();
    try {
      train(Path.of(arguments[0]));
    } catch (IOException | RuntimeException e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static void train(Path directory) throws IOException {
    List<Member> members = List.of(member("a"), member("b"), member("c"));
    List<StoreServer> servers = members.stream().map(m -> m.open(directory, members)).toList();
    servers.forEach(StoreServer::awaitReady);
    members.forEach(Training::sendRequests);
    servers.forEach(StoreServer::close);
  }

  private static Member member(String name) throws IOException {
    // The kernel chooses ephemeral ports, which no configured server uses.
    try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST));
        ServerSocket client = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST))) {
      return new Member(name, url(peer), url(client));
    }
  }

  private static String url(ServerSocket socket) {
    return "http://" + HOST + ":" + socket.getLocalPort();
  }

  private static void sendRequests(Member member) {
    Map<String, String> environment = Map.of("ETCDCTL_ENDPOINTS", member.clientUrl());
    for (String command : COMMANDS) {
      if (Ctl.run(List.of(command.split(" ")), environment, System.out, System.err) != 0) {
        throw new IllegalStateException("the training command \"" + command + "\" failed");
      }
    }
  }
}
