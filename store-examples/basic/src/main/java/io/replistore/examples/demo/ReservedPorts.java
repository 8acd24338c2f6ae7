package io.replistore.examples.demo;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Loopback ports that stay free while their member is down. They lie below the ephemeral range, so
 * no outgoing connection takes one, and a UDP socket with the same number keeps other demos away.
 */
final class ReservedPorts implements AutoCloseable {
  private static final int FIRST = 17_400;
  private static final int END = 20_000;

  private final List<DatagramSocket> reservations = new ArrayList<>();

  /** Reserves a free port until this object is closed. */
  int reserve() {
    for (int port = FIRST; port < END; port++) {
      if (tryReserve(port)) {
        return port;
      }
    }
    throw new NotSoException("no loopback port from " + FIRST + " to " + END + " is free");
  }

  private boolean tryReserve(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try {
      // Reserve first, because the check occupies the port for a moment.
      reservations.add(new DatagramSocket(port, loopback));
      new ServerSocket(port, 1, loopback).close();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    reservations.forEach(DatagramSocket::close);
  }
}
