package io.replistore.bench.compare;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** A TCP load balancer on loopback. It assigns new connections round robin, and keeps old ones. */
final class Balancer implements AutoCloseable {
  private static final int CHUNK_BYTES = 16 << 10;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Map<Integer, Long> sentBytes = new ConcurrentHashMap<>();
  private volatile List<Integer> targets;

  Balancer(int target) throws IOException {
    targets = List.of(target);
    Callers.THREADS.execute(this::accept);
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  void routeTo(List<Integer> ports) {
    targets = ports;
  }

  void resetTraffic() {
    sentBytes.clear();
  }

  /** The part of the clients' bytes since the reset that went to {@code port}. */
  static long percentTo(int port, List<Balancer> balancers) {
    long part = 0;
    long all = 0;
    for (Balancer balancer : balancers) {
      part += balancer.sentBytes.getOrDefault(port, 0L);
      all += balancer.sentBytes.values().stream().mapToLong(Long::longValue).sum();
    }
    return 100 * part / Math.max(1, all);
  }

  private void accept() {
    try {
      for (int i = 0; ; i++) {
        Socket client = listener.accept();
        List<Integer> ports = targets;
        int port = ports.get(i % ports.size());
        Callers.THREADS.execute(() -> serve(client, port));
      }
    } catch (IOException e) {
      // This balancer is closed.
    }
  }

  private void serve(Socket client, int port) {
    try (client;
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Callers.THREADS.execute(
          () -> forward(client, server, bytes -> sentBytes.merge(port, bytes, Long::sum)));
      forward(server, client, bytes -> {});
    } catch (IOException e) {
      // The server is down, so the client sees its connection close.
    }
  }

  /** Closes only one direction, so that the last responses of a stopping server still arrive. */
  private static void forward(Socket from, Socket to, LongConsumer onChunk) {
    try (Closeable _ = to::shutdownOutput) {
      to.setTcpNoDelay(true);
      InputStream input = from.getInputStream();
      byte[] buffer = new byte[CHUNK_BYTES];
      for (int length = input.read(buffer); length >= 0; length = input.read(buffer)) {
        to.getOutputStream().write(buffer, 0, length);
        onChunk.accept(length);
      }
    } catch (IOException e) {
      // A reset ends the connection like a close.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
