package io.replistore.bench.compare;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Adds network latency to loopback connections, through proxies that need no privileges. */
final class DelayedLink implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 << 10;

  private final Duration oneWay;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  DelayedLink(Duration roundTrip) {
    oneWay = roundTrip.dividedBy(2);
  }

  /** Returns a port whose connections are forwarded to {@code port}. */
  int routeTo(int port) throws IOException {
    ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    threads.execute(() -> accept(listener, port));
    return listener.getLocalPort();
  }

  private void accept(ServerSocket listener, int port) {
    while (!listener.isClosed()) {
      try {
        connect(listener.accept(), port);
      } catch (IOException e) {
        // The server is not up yet, and its peer retries; or this link is closed.
      }
    }
  }

  private void connect(Socket client, int port) throws IOException {
    try {
      Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
      threads.execute(() -> forward(client, server));
      threads.execute(() -> forward(server, client));
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  /** Keeps reading while earlier chunks wait, so that the delay does not limit the throughput. */
  private void forward(Socket from, Socket to) {
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[CHUNK_BYTES];
      for (int length = from.getInputStream().read(buffer);
          length >= 0;
          length = from.getInputStream().read(buffer)) {
        byte[] chunk = Arrays.copyOf(buffer, length);
        later(writer, () -> to.getOutputStream().write(chunk));
      }
    } catch (IOException e) {
      // A reset ends the connection like a close.
    } finally {
      later(writer, to::close);
      writer.shutdown();
    }
  }

  private interface Write {
    void run() throws IOException;
  }

  private void later(ScheduledExecutorService writer, Write write) {
    Future<?> unused =
        writer.schedule(
            () -> {
              write.run();
              return true;
            },
            oneWay.toNanos(),
            TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdown();
  }
}
