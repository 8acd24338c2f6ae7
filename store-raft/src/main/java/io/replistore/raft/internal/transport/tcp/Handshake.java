package io.replistore.raft.internal.transport.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.raft.internal.transport.Hello;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.regex.Pattern;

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
  /** The maximum length of a greeting. */
  static final int BYTES_MAX = 1_024;

  private static final int MAGIC = 0x52504c53;
  private static final short VERSION = 1;
  private static final byte ACCEPTED = 0;
  private static final byte REFUSED = 1;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{0,64}");

  private Handshake() {}

  /**
   * The greeting is invalid, or the other side has rejected us. The message contains nothing
   * secret.
   */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message);
    }
  }

  static byte[] encode(Hello introduction) {
    ByteBuffer out = begin();
    put(out, introduction.cluster());
    put(out, introduction.from());
    put(out, introduction.to());
    return end(out);
  }

  static byte[] accept(String name) {
    ByteBuffer out = begin().put(ACCEPTED);
    put(out, name);
    return end(out);
  }

  static byte[] refuse(String reason) {
    ByteBuffer out = begin().put(REFUSED);
    put(out, reason);
    return end(out);
  }

  private static ByteBuffer begin() {
    return ByteBuffer.allocate(BYTES_MAX).putInt(MAGIC).putShort(VERSION);
  }

  private static void put(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    out.putShort((short) bytes.length).put(bytes);
  }

  private static byte[] end(ByteBuffer out) {
    byte[] bytes = new byte[out.position()];
    out.flip().get(bytes);
    return bytes;
  }

  /** Decodes the connecting side's greeting. */
  static Hello decodeIntroduction(ByteBuffer in) throws RefusedException {
    requireHead(in);
    Hello introduction = new Hello(takeName(in), takeName(in), takeName(in));
    requireEnd(in);
    return introduction;
  }

  /**
   * Decodes the response to our greeting.
   *
   * @return the name of the member that accepted us
   * @throws RefusedException if it rejected us
   */
  static String decodeAnswer(ByteBuffer in) throws RefusedException {
    requireHead(in);
    if (!in.hasRemaining() || in.get() != ACCEPTED) {
      throw new RefusedException("rejected by the other member: " + take(in));
    }
    String name = takeName(in);
    requireEnd(in);
    return name;
  }

  private static void requireHead(ByteBuffer in) throws RefusedException {
    if (in.remaining() < Integer.BYTES + Short.BYTES || in.getInt() != MAGIC) {
      throw new RefusedException("not the member protocol");
    }
    short version = in.getShort();
    if (version != VERSION) {
      throw new RefusedException(
          "unsupported protocol version " + version + ", expected " + VERSION);
    }
  }

  private static String takeName(ByteBuffer in) throws RefusedException {
    String name = take(in);
    if (!NAME.matcher(name).matches()) {
      throw new RefusedException("malformed name in the handshake");
    }
    return name;
  }

  private static String take(ByteBuffer in) throws RefusedException {
    int length = in.remaining() < Short.BYTES ? -1 : in.getShort() & 0xffff;
    if (length < 0 || length > in.remaining()) {
      throw new RefusedException("malformed handshake");
    }
    ByteBuffer text = in.slice(in.position(), length);
    in.position(in.position() + length);
    try {
      return UTF_8.newDecoder().decode(text).toString();
    } catch (CharacterCodingException e) {
      throw new RefusedException("malformed handshake");
    }
  }

  private static void requireEnd(ByteBuffer in) throws RefusedException {
    if (in.hasRemaining()) {
      throw new RefusedException("malformed handshake");
    }
  }
}
