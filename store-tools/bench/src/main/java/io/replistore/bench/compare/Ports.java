package io.replistore.bench.compare;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Loopback ports that stay free until a server binds them, and while it is down. They lie below the
 * ephemeral range, and a UDP socket with the same number reserves each until this JVM exits.
 */
public final class Ports {
  private static final int FIRST = 10_000;
  private static final int END = 20_000;
  private static final Queue<DatagramSocket> RESERVATIONS = new ConcurrentLinkedQueue<>();

  private Ports() {}

  /** Reserves {@code count} distinct ports. */
  public static List<Integer> reserve(int count) {
    List<Integer> ports =
        IntStream.range(FIRST, END).filter(Ports::tryReserve).limit(count).boxed().toList();
    if (ports.size() < count) {
      throw new IllegalStateException(
          "fewer than " + count + " loopback ports from " + FIRST + " to " + END + " are free");
    }
    return ports;
  }

  private static boolean tryReserve(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try {
      // Reserve first, because the check occupies the port for a moment.
      RESERVATIONS.add(new DatagramSocket(port, loopback));
      new ServerSocket(port, 1, loopback).close();
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
