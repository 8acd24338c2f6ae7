package io.replistore.bench.compare;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;

/** Measures the round trip of one byte through a {@link DelayedLink}. */
final class RoundTripProbe {
  private RoundTripProbe() {}

  /** Collects round trips in nanoseconds until {@code isEnough}. */
  static Histogram measure(DelayedLink link, long pauseMillis, Predicate<Histogram> isEnough)
      throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket listener = new ServerSocket(0, 0, loopback);
        Socket client = new Socket(loopback, link.routeTo(listener.getLocalPort()));
        Socket echo = listener.accept()) {
      client.setTcpNoDelay(true);
      echo.setTcpNoDelay(true);
      var _ =
          Callers.THREADS.submit(() -> echo.getInputStream().transferTo(echo.getOutputStream()));
      Histogram nanos = new Histogram(ClosedLoop.DIGITS);
      while (!isEnough.test(nanos)) {
        Thread.sleep(pauseMillis);
        long begin = System.nanoTime();
        client.getOutputStream().write(0);
        if (client.getInputStream().read() < 0) {
          throw new EOFException("the link closed the probe's connection");
        }
        nanos.recordValue(System.nanoTime() - begin);
      }
      return nanos;
    }
  }
}
