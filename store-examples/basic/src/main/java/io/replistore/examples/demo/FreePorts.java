package io.replistore.examples.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Finds free loopback ports below the ephemeral range, so that no outgoing connection takes one
 * before it is used or while its member is down.
 */
public final class FreePorts {
  private static final int PORT_MIN = 20_000;
  private static final int PORT_MAX = 32_000;
  private static final int ATTEMPTS_MAX = 1_000;

  private FreePorts() {}

  /** Returns {@code count} distinct ports. */
  public static List<Integer> find(int count) {
    Random random = new Random();
    Set<Integer> found = new LinkedHashSet<>();
    for (int i = 0; i < ATTEMPTS_MAX && found.size() < count; i++) {
      int port = random.nextInt(PORT_MIN, PORT_MAX);
      if (isFree(port)) {
        found.add(port);
      }
    }
    NotSoException.unless(found.size() == count, "there are no free ports on loopback");
    return List.copyOf(found);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
