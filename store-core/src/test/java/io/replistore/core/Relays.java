package io.replistore.core;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP relay in front of each member. A stalled link holds back its bytes and delivers them when
 * it heals, as TCP does across a short partition.
 */
public final class Relays implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private record Link(String from, String to) {}

  private final List<String> members;
  private final Collection<Closeable> servers = ConcurrentHashMap.newKeySet();
  private final Collection<Closeable> connections = ConcurrentHashMap.newKeySet();

  /** Guarded by this. */
  private final Set<Link> stalled = new HashSet<>();

  /** No name in {@code members} may be part of another name, or of the cluster's. */
  public Relays(List<String> members) {
    this.members = members;
  }

  /** Relays connections from {@code port} to {@code member}, which listens on {@code target}. */
  public void listen(String member, int port, int target) {
    try {
      ServerSocket server = new ServerSocket(port, 50, LOOPBACK);
      servers.add(server);
      start(() -> {
        while (true) {
          Socket caller = server.accept();
          start(() -> relay(caller, member, target));
        }
      });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public synchronized void stall(String from, String to) {
    stalled.add(new Link(from, to));
  }

  public synchronized void heal() {
    stalled.clear();
    notifyAll();
  }

  /** Closes all connections, which loses the bytes in flight. */
  public void reset() {
    closeAll(connections);
  }

  private void relay(Socket caller, String to, int target)
      throws IOException, InterruptedException {
    try (caller;
        Socket callee = new Socket(LOOPBACK, target)) {
      connections.add(caller);
      caller.setTcpNoDelay(true);
      callee.setTcpNoDelay(true);
      byte[] handshake = readFrame(caller);
      String from = sender(handshake, to);
      awaitOpen(new Link(from, to));
      callee.getOutputStream().write(handshake);
      start(() -> copy(callee, caller, new Link(to, from)));
      copy(caller, callee, new Link(from, to));
    } finally {
      connections.remove(caller);
    }
  }

  private static byte[] readFrame(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    return ByteBuffer.allocate(Integer.BYTES + length)
        .putInt(length)
        .put(in.readNBytes(length))
        .array();
  }

  /** The handshake names both ends. */
  private String sender(byte[] handshake, String to) {
    String text = new String(handshake, ISO_8859_1);
    return members.stream().filter(m -> !m.equals(to) && text.contains(m)).findFirst().orElse(to);
  }

  private void copy(Socket from, Socket to, Link link) throws IOException, InterruptedException {
    try (from;
        to) {
      byte[] buffer = new byte[64 << 10];
      for (int n; (n = from.getInputStream().read(buffer)) > 0; ) {
        awaitOpen(link);
        to.getOutputStream().write(buffer, 0, n);
      }
      awaitOpen(link);
    }
  }

  private synchronized void awaitOpen(Link link) throws InterruptedException {
    while (stalled.contains(link)) {
      wait();
    }
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private static void start(Work work) {
    var _ =
        OwnThread.run(() -> {
          try {
            work.run();
          } catch (IOException | InterruptedException e) {
            // One side has closed the connection, or the test is over.
          }
        });
  }

  private static void closeAll(Collection<Closeable> sockets) {
    for (Closeable socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    closeAll(servers);
    reset();
    heal();
  }
}
