package io.replistore.examples;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ports that are written in the examples. Builds that run on one machine at the same time take
 * turns with them: a port for UDP tells the others that they are taken.
 */
final class NamedPorts {
  /** So far above the first port is the one for UDP, where nobody else is expected. */
  private static final int SIGN_ABOVE = 20_000;

  private NamedPorts() {}

  /** Waits for the ports from {@code first} on; they are free for others when this is closed. */
  static DatagramSocket take(int first) {
    return await().until(() -> sign(first + SIGN_ABOVE), Objects::nonNull);
  }

  private static @Nullable DatagramSocket sign(int port) {
    try {
      return new DatagramSocket(port, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      return null; // another build has it
    }
  }
}
