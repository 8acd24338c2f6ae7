package io.replistore.raft;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A DNS server that responds to every query with the same SRV records, or with NXDOMAIN. */
final class SmallNameServer implements AutoCloseable {
  private static final short SRV = 33;
  private static final short INTERNET = 1;
  private static final int HEADER = 12;
  private static final short RESPONSE = (short) 0x8400;
  private static final short NO_SUCH_NAME = (short) 0x8403;

  private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
  private final String[] hostsAndPorts;

  SmallNameServer(String... hostsAndPorts) throws IOException {
    this.hostsAndPorts = hostsAndPorts;
    Thread thread = new Thread(this::serve, "name-server");
    thread.setDaemon(true);
    thread.start();
  }

  String url() {
    return "dns://127.0.0.1:" + socket.getLocalPort();
  }

  private void serve() {
    byte[] bytes = new byte[512];
    try {
      while (true) {
        DatagramPacket query = new DatagramPacket(bytes, bytes.length);
        socket.receive(query);
        byte[] response = response(ByteBuffer.wrap(bytes, 0, query.getLength()));
        socket.send(new DatagramPacket(response, response.length, query.getSocketAddress()));
      }
    } catch (IOException e) {
      // The test has finished.
    }
  }

  private byte[] response(ByteBuffer query) {
    int end = HEADER;
    while (query.get(end) != 0) {
      end += 1 + query.get(end);
    }
    end += 5; // the root, type and class
    ByteBuffer out = ByteBuffer.allocate(512);
    out.putShort(query.getShort(0)).putShort(hostsAndPorts.length > 0 ? RESPONSE : NO_SUCH_NAME);
    out.putShort((short) 1).putShort((short) hostsAndPorts.length).putInt(0);
    out.put(query.array(), HEADER, end - HEADER);
    for (String one : hostsAndPorts) {
      putRecord(out, one.split(":"));
    }
    byte[] bytes = new byte[out.position()];
    out.flip().get(bytes);
    return bytes;
  }

  private static void putRecord(ByteBuffer out, String[] hostAndPort) {
    out.putShort((short) (0xc000 | HEADER)).putShort(SRV).putShort(INTERNET).putInt(60);
    int length = out.position();
    out.putShort((short) 0).putInt(0).putShort(Short.parseShort(hostAndPort[1]));
    for (String label : hostAndPort[0].split("\\.")) {
      out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
    }
    out.put((byte) 0);
    out.putShort(length, (short) (out.position() - length - 2));
  }

  @Override
  public void close() {
    socket.close();
  }
}
