package io.replistore.core;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fixed ports of the examples. Concurrent builds on one machine take turns, using a UDP port as
 * a lock.
 */
public final class NamedPorts {
  /** The offset of the UDP port from the first port, into a range that is unlikely to be in use. */
  private static final int LOCK_PORT_OFFSET = 20_000;

  private NamedPorts() {}

  /** Waits for the ports from {@code first} on. Closing the result releases them. */
  public static DatagramSocket take(int first) {
    return await().until(() -> sign(first + LOCK_PORT_OFFSET), Objects::nonNull);
  }

  private static @Nullable DatagramSocket sign(int port) {
    try {
      return new DatagramSocket(port, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      return null; // another build has it
    }
  }
}
