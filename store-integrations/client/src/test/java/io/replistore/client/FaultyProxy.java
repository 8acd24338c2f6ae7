package io.replistore.client;

import io.replistore.core.util.DaemonThreadFactory;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** A TCP proxy on loopback that can go silent, lose responses, or be pointed elsewhere. */
final class FaultyProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile int target;
  private volatile CompletableFuture<Void> flowing = CompletableFuture.completedFuture(null);
  private volatile BooleanSupplier losesResponse = () -> false;

  FaultyProxy(int target) {
    this.target = target;
    try {
      listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    start(this::accept);
  }

  String url() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Closes the open connections, and sends new ones to {@code port}. */
  void redirect(int port) {
    target = port;
    sockets.forEach(FaultyProxy::close);
  }

  /** Closes the open connections, and each new one until {@link #redirect}. */
  void disconnect() {
    redirect(0);
  }

  /** Like a paused process: connections stay open, and nothing moves. */
  void pause() {
    flowing = flowing.isDone() ? new CompletableFuture<>() : flowing;
  }

  void resume() {
    flowing.complete(null);
  }

  /** Closes the connection instead of forwarding a response, whenever {@code when} is true. */
  void loseResponses(BooleanSupplier when) {
    losesResponse = when;
  }

  private static void start(Runnable work) {
    DaemonThreadFactory.named("faulty-proxy").newThread(work).start();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        connect(listener.accept());
      } catch (IOException e) {
        // The proxy was closed.
      }
    }
  }

  private void connect(Socket client) {
    if (target == 0) {
      close(client);
      return;
    }
    try {
      Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
      for (Socket socket : List.of(client, server)) {
        socket.setTcpNoDelay(true);
        sockets.add(socket);
      }
      start(() -> forward(client, server, () -> false));
      start(() -> forward(server, client, () -> losesResponse.getAsBoolean()));
    } catch (IOException e) {
      close(client);
    }
  }

  private void forward(Socket from, Socket to, BooleanSupplier isLost) {
    byte[] buffer = new byte[16 << 10];
    try (from;
        to) {
      for (int length = from.getInputStream().read(buffer);
          length > 0 && !isLost.getAsBoolean();
          length = from.getInputStream().read(buffer)) {
        flowing.join();
        to.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException e) {
      // One side has closed the connection.
    } finally {
      sockets.remove(from);
    }
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    close(listener);
    sockets.forEach(FaultyProxy::close);
    resume();
  }
}
