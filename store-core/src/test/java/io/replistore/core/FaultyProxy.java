package io.replistore.core;

import io.replistore.core.internal.common.util.DaemonThreadFactory;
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
import java.util.function.IntSupplier;

/** A TCP proxy on loopback that can go silent, lose responses, or be pointed elsewhere. */
public final class FaultyProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile IntSupplier target;
  private volatile CompletableFuture<Void> flowing = CompletableFuture.completedFuture(null);
  private volatile BooleanSupplier losesResponse = () -> false;

  public FaultyProxy(int target) {
    this(() -> target);
  }

  /** A load balancer: {@code target} picks the port for each connection, or 0 to close it. */
  public FaultyProxy(IntSupplier target) {
    this.target = target;
    try {
      listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    start(this::accept);
  }

  public String url() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Closes the open connections, and sends new ones to {@code port}. */
  public void redirect(int port) {
    target = () -> port;
    sockets.forEach(FaultyProxy::close);
  }

  /** Closes the open connections, and each new one until {@link #redirect}. */
  public void disconnect() {
    redirect(0);
  }

  /** Like a paused process: connections stay open, and nothing moves. */
  public void pause() {
    flowing = flowing.isDone() ? new CompletableFuture<>() : flowing;
  }

  public void resume() {
    flowing.complete(null);
  }

  /** Closes the connection instead of forwarding a response, whenever {@code when} is true. */
  public void loseResponses(BooleanSupplier when) {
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
    int port = target.getAsInt();
    if (port == 0) {
      close(client);
      return;
    }
    try {
      Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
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
