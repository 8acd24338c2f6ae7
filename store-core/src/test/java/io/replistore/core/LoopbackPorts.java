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
 * Finds ports that nobody listens on. They lie below those that systems give to outgoing
 * connections, and are never found again while this JVM runs, also by tests in others. So they stay
 * free for a member that is down for a while.
 */
public final class LoopbackPorts {
  private static final int FIRST = 20_000;
  private static final int END = 32_000;

  /** So far below each port is one for UDP that tells the tests in other JVMs that it is taken. */
  private static final int SIGN_BELOW = 12_000;

  private static final Queue<DatagramSocket> SIGNS = new ConcurrentLinkedQueue<>();

  /** A simulation has no sockets, and resets this counter for each seed. */
  private static final AtomicInteger SIMULATED = new AtomicInteger();

  private LoopbackPorts() {}

  /** One. */
  public static int free() {
    return free(1).get(0);
  }

  /** So many different ones. */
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

  private static boolean take(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket free = new ServerSocket(port, 1, loopback)) {
      return free.isBound() && SIGNS.add(new DatagramSocket(port - SIGN_BELOW, loopback));
    } catch (IOException e) {
      return false; // somebody has it
    }
  }
}
