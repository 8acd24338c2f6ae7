package io.replistore.raft.internal.io.transport.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.Hello;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first message of each side, preceded by its length like a frame:
 *
 * <pre>
 * request:   "RPLS", version (2), cluster, name of the caller, name of the expected member
 * response:  "RPLS", version (2), 0 and the member's name, or 1 and the rejection reason
 * </pre>
 *
 * <p>A text is its length in UTF-8 (2), and the bytes.
 */
final class Handshake {
  static final int BYTES_MAX = 1_024;

  private static final int MAGIC = 0x52504c53;
  private static final short VERSION = 1;
  private static final byte ACCEPTED = 0;
  private static final byte REJECTED = 1;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{0,64}");

  private Handshake() {}

  /**
   * The handshake is invalid, or the other side has rejected us. The message contains nothing
   * secret.
   */
  static final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Null if the handshake is invalid. */
    final transient @Nullable HandshakeRejection rejection;

    RejectedException(String message) {
      this(message, null);
    }

    RejectedException(String message, @Nullable HandshakeRejection rejection) {
      super(message);
      this.rejection = rejection;
    }
  }

  static byte[] encode(Hello hello) {
    return end(begin(), hello.cluster(), hello.from(), hello.to());
  }

  static byte[] accept(String name) {
    return end(begin().put(ACCEPTED), name);
  }

  static byte[] reject(String reason) {
    return end(begin().put(REJECTED), reason);
  }

  private static ByteBuffer begin() {
    return ByteBuffer.allocate(BYTES_MAX).putInt(MAGIC).putShort(VERSION);
  }

  private static byte[] end(ByteBuffer out, String... texts) {
    for (String text : texts) {
      byte[] bytes = text.getBytes(UTF_8);
      out.putShort((short) bytes.length).put(bytes);
    }
    byte[] message = new byte[out.position()];
    out.flip().get(message);
    return message;
  }

  static Hello decodeHello(ByteBuffer in) throws RejectedException {
    requireHead(in);
    Hello hello = new Hello(takeName(in), takeName(in), takeName(in));
    requireEnd(in);
    return hello;
  }

  /**
   * Decodes the response to our handshake.
   *
   * @return the name of the member that accepted us
   * @throws RejectedException if it rejected us
   */
  static String decodeResponse(ByteBuffer in) throws RejectedException {
    requireHead(in);
    if (!in.hasRemaining() || in.get() != ACCEPTED) {
      String text = take(in);
      throw new RejectedException(
          "rejected by the other member: " + text, HandshakeRejection.decode(text));
    }
    String name = takeName(in);
    requireEnd(in);
    return name;
  }

  private static void requireHead(ByteBuffer in) throws RejectedException {
    if (in.remaining() < Integer.BYTES + Short.BYTES || in.getInt() != MAGIC) {
      throw new RejectedException("not the member protocol");
    }
    short version = in.getShort();
    if (version != VERSION) {
      throw new RejectedException(
          "unsupported protocol version " + version + ", expected " + VERSION);
    }
  }

  private static String takeName(ByteBuffer in) throws RejectedException {
    String name = take(in);
    if (!NAME.matcher(name).matches()) {
      throw new RejectedException("malformed name in the handshake");
    }
    return name;
  }

  private static String take(ByteBuffer in) throws RejectedException {
    int length = in.remaining() < Short.BYTES ? -1 : in.getShort() & 0xffff;
    if (length < 0 || length > in.remaining()) {
      throw new RejectedException("malformed handshake");
    }
    ByteBuffer text = in.slice(in.position(), length);
    in.position(in.position() + length);
    try {
      return UTF_8.newDecoder().decode(text).toString();
    } catch (CharacterCodingException e) {
      throw new RejectedException("malformed handshake");
    }
  }

  private static void requireEnd(ByteBuffer in) throws RejectedException {
    if (in.hasRemaining()) {
      throw new RejectedException("malformed handshake");
    }
  }
}
