package io.replistore.raft.internal.common.wire;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectStreamConstants;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A peer that sends serialized objects instead of messages. It writes the protocol by hand, so that
 * it does not depend on the code under test.
 */
public final class Hostile {
  private static final int MAGIC = 0x52504c53;
  private static final int VERSION = 1;
  private static final int REQUEST = 0;
  private static final int RESPONSE = 1;
  private static final int TYPES = 10;

  private Hostile() {}

  /** A frame's declared type and its actual content. */
  public record Body(int type, byte[] content) {}

  /** Every way in which the wire format could carry a {@link Marker}. */
  public static List<Body> bodies() {
    String marker = Marker.class.getName();
    byte[] map = hessian('M', marker, 'Z');
    List<byte[]> contents =
        List.of(hessian('C', marker, 0x90, 0x60), map, javaObject(marker), new byte[0]);
    List<Body> bodies = new ArrayList<>();
    for (int type = 0; type < TYPES; type++) {
      for (byte[] content : contents) {
        bodies.add(new Body(type, content));
      }
    }
    return bodies;
  }

  /** Only the serialized objects. */
  static List<byte[]> objects() {
    return bodies().stream().map(Body::content).filter(content -> content.length > 0).toList();
  }

  private static byte[] hessian(int tag, String className, int... tail) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] name = className.getBytes(StandardCharsets.US_ASCII);
    out.write(tag);
    out.write(0x30 + (name.length >> 8));
    out.write(name.length);
    out.writeBytes(name);
    for (int b : tail) {
      out.write(b);
    }
    return out.toByteArray();
  }

  /** A marker in Java serialization. */
  private static byte[] javaObject(String className) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(ObjectStreamConstants.STREAM_MAGIC << 16 | ObjectStreamConstants.STREAM_VERSION);
      out.writeByte(ObjectStreamConstants.TC_OBJECT);
      out.writeByte(ObjectStreamConstants.TC_CLASSDESC);
      out.writeUTF(className);
      out.writeLong(1);
      out.writeByte(ObjectStreamConstants.SC_SERIALIZABLE);
      out.writeShort(0);
      out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
      out.writeByte(ObjectStreamConstants.TC_NULL);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** The handshake that a member sends first. */
  public static byte[] handshake(String cluster, String from, String to) {
    return framed(out -> {
      out.writeInt(MAGIC);
      out.writeShort(VERSION);
      out.writeUTF(cluster);
      out.writeUTF(from);
      out.writeUTF(to);
    });
  }

  private static byte[] acceptance(String name) {
    return framed(out -> {
      out.writeInt(MAGIC);
      out.writeShort(VERSION);
      out.writeByte(0);
      out.writeUTF(name);
    });
  }

  /** The frame of a request. */
  public static byte[] request(long id, Body body) {
    return frame(REQUEST, id, body);
  }

  private static byte[] frame(int kind, long id, Body body) {
    return framed(out -> {
      out.writeByte(VERSION);
      out.writeByte(kind);
      out.writeByte(body.type());
      out.writeByte(0);
      out.writeLong(id);
      out.write(body.content());
    });
  }

  private interface Content {
    void write(DataOutputStream out) throws IOException;
  }

  private static byte[] framed(Content content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      content.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ByteBuffer.allocate(Integer.BYTES + bytes.size())
        .putInt(bytes.size())
        .put(bytes.toByteArray())
        .array();
  }

  /** Reads one message, without its length. */
  public static byte[] read(DataInputStream in) throws IOException {
    return in.readNBytes(in.readInt());
  }

  /** Responds to each request with the next of the {@link #bodies}. */
  public static final class Server implements AutoCloseable {
    private final List<Body> bodies = bodies();
    private final AtomicInteger responses = new AtomicInteger();
    private final ServerSocket listening;
    private final String name;

    /** Listens, and identifies itself as the member with this name. */
    public Server(int port, String name) throws IOException {
      this.name = name;
      listening = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
      start("hostile-accept", this::accept);
    }

    public int port() {
      return listening.getLocalPort();
    }

    /** The number of requests that it has responded to. */
    public int responses() {
      return responses.get();
    }

    @Override
    public void close() throws IOException {
      listening.close();
    }

    private static void start(String name, Runnable action) {
      Thread thread = new Thread(action, name);
      thread.setDaemon(true);
      thread.start();
    }

    private void accept() {
      try {
        while (true) {
          Socket socket = listening.accept();
          start("hostile-response", () -> respondAll(socket));
        }
      } catch (IOException e) {
        // Closed.
      }
    }

    private void respondAll(Socket socket) {
      try (socket) {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        read(in);
        socket.getOutputStream().write(acceptance(name));
        while (true) {
          long id = ByteBuffer.wrap(read(in)).getLong(4);
          Body body = bodies.get(responses.getAndIncrement() % bodies.size());
          socket.getOutputStream().write(frame(RESPONSE, id, body));
        }
      } catch (IOException e) {
        // The peer has disconnected.
      }
    }
  }
}
