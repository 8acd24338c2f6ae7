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
import java.util.concurrent.locks.LockSupport;

/** Adds network latency to loopback connections, through proxies that need no privileges. */
final class DelayedLink implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 << 10;

  private static final int CALIBRATION_PROBES = 500;

  private final Duration roundTrip;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** One thread for all connections, so that chunks that are due together share a wake-up. */
  private final ExecutorService writer = Executors.newSingleThreadExecutor(Callers::daemon);

  private volatile long holdNanos;

  DelayedLink(Duration roundTrip) {
    this.roundTrip = roundTrip;
  }

  /** Switches the delay on, less the time that the proxy's own threads and timers take. */
  void calibrate() throws IOException, InterruptedException {
    long oneWay = roundTrip.toNanos() / 2;
    holdNanos = oneWay;
    long excess = measuredNanos() / 2 - oneWay;
    // Bounded, so that a busy moment cannot switch the delay off.
    holdNanos = oneWay - Math.min(excess, oneWay / 2);
    System.out.printf("round trip without load: %.2f ms%n", measuredNanos() / 1e6);
  }

  private long measuredNanos() throws IOException, InterruptedException {
    return RoundTripProbe.measure(this, 0, all -> all.getTotalCount() == CALIBRATION_PROBES)
        .getValueAtPercentile(50);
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
    try {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[CHUNK_BYTES];
      for (int length = from.getInputStream().read(buffer);
          length >= 0;
          length = from.getInputStream().read(buffer)) {
        byte[] chunk = Arrays.copyOf(buffer, length);
        later(() -> to.getOutputStream().write(chunk));
      }
    } catch (IOException e) {
      // A reset ends the connection like a close.
    } finally {
      later(to::close);
    }
  }

  private interface Write {
    void run() throws IOException;
  }

  private void later(Write write) {
    long due = System.nanoTime() + holdNanos;
    var _ =
        writer.submit(() -> {
          while (System.nanoTime() < due) {
            LockSupport.parkNanos(due - System.nanoTime());
          }
          write.run();
          return true;
        });
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdown();
  }
}
