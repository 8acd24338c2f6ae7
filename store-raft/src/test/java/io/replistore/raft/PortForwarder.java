package io.replistore.raft;

import io.replistore.core.internal.common.util.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards all connections from one local port to another. */
final class PortForwarder implements AutoCloseable {
  private final ServerSocket server;
  private final int target;
  private final AtomicInteger accepted = new AtomicInteger();
  private final Collection<Socket> sockets = new ConcurrentLinkedQueue<>();

  private final Set<Socket> bulk = ConcurrentHashMap.newKeySet();
  private volatile CompletableFuture<Void> bulkGate = CompletableFuture.completedFuture(null);

  PortForwarder(String from, String to) throws IOException {
    server = new ServerSocket(HostPort.of(from).port(), 50, InetAddress.getLoopbackAddress());
    target = HostPort.of(to).port();
    start(this::accept);
  }

  /** The number of connections so far. */
  int accepted() {
    return accepted.get();
  }

  /** Stalls each connection that has carried 200 kB until {@code gate} completes. */
  void holdBulkUntil(CompletableFuture<Void> gate) {
    bulkGate = gate;
  }

  /** The number of connections that have carried that much. */
  int bulkConnections() {
    return bulk.size();
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void start(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException e) {
            // One side closed the connection, or the test has finished.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() throws IOException {
    while (true) {
      Socket in = server.accept();
      accepted.incrementAndGet();
      sockets.add(in);
      start(() -> join(in));
    }
  }

  private void join(Socket in) throws IOException {
    try (in) {
      Socket out = new Socket(InetAddress.getLoopbackAddress(), target);
      sockets.add(out);
      start(() -> pass(out, in));
      pass(in, out);
    }
  }

  private void pass(Socket from, Socket to) throws IOException {
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      byte[] buffer = new byte[16 << 10];
      long carried = 0;
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        carried += read;
        if (carried > 200_000) {
          bulk.add(from);
          bulkGate.join();
        }
        out.write(buffer, 0, read);
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
