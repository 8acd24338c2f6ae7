package io.replistore.core;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Finds free ports below the ephemeral range. While this JVM runs, a port is never handed out
 * twice, even to tests in other JVMs, so it stays free while a member is down. Code that cannot use
 * this class takes its ports from outside this range, 20,000 to 31,999.
 */
public final class LoopbackPorts {
  private static final int FIRST = 20_000;
  private static final int END = 32_000;

  /** A UDP port at this offset below each port reserves it against tests in other JVMs. */
  private static final int RESERVATION_OFFSET = 12_000;

  private static final Queue<DatagramSocket> RESERVATIONS = new ConcurrentLinkedQueue<>();

  /** A simulation has no sockets, and resets this counter for each seed. */
  private static final AtomicInteger SIMULATED = new AtomicInteger();

  private LoopbackPorts() {}

  /** Returns one free port. */
  public static int free() {
    return free(1).get(0);
  }

  /** Returns that many distinct free ports. */
  public static List<Integer> free(int count) {
    if (Simulations.IS_WORKER) {
      return Stream.generate(() -> FIRST + SIMULATED.getAndIncrement()).limit(count).toList();
    }
    Random random = new Random();
    return Stream.generate(() -> random.nextInt(FIRST, END))
        .filter(LoopbackPorts::take)
        .limit(count)
        .toList();
  }

  static boolean take(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try {
      // Reserve first: the check occupies the port for a moment, which would fail its owner's bind.
      RESERVATIONS.add(new DatagramSocket(port - RESERVATION_OFFSET, loopback));
      new ServerSocket(port, 1, loopback).close();
      return true;
    } catch (IOException e) {
      return false; // the port is in use
    }
  }
}
