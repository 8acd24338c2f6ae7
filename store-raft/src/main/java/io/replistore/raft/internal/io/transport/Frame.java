package io.replistore.raft.internal.io.transport;

import java.nio.ByteBuffer;

/**
 * The unit of transfer on a connection:
 *
 * <pre>
 * version (1), kind (1), type (1), 0 (1), id (8), body
 * </pre>
 *
 * @param type the type of the body, from 0 to 255
 * @param id the request ID
 * @param body not copied; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Frame(Kind kind, int type, long id, byte[] body) {
  /** The length of a frame without its body. */
  public static final int HEAD_BYTES = 12;

  /** The ID of a request that needs no response. Releases up to 0.5.0 respond nevertheless. */
  public static final long NOTICE_ID = 0;

  private static final byte VERSION = 1;
  private static final byte[] NO_BODY = new byte[0];
  private static final Kind[] KINDS = Kind.values();

  /** The purpose of a frame. */
  public enum Kind {
    /** A request; the type identifies it, and the response repeats the ID. */
    REQUEST(0),
    /** A response; the type identifies the content of the body. */
    RESPONSE(1),
    /** The request was rejected unread; the body is the reason in UTF-8. */
    REJECTION(2),
    /** Asks for a sign of life. */
    PING(3),
    /** A sign of life. */
    PONG(4);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    private static Kind of(int code) throws MalformedException {
      for (Kind kind : KINDS) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw new MalformedException("unknown frame kind " + code);
    }
  }

  /** The bytes are not a valid frame. */
  public static final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
      super(message);
    }
  }

  /** A frame without a type, an id and a body. */
  public static Frame of(Kind kind) {
    return new Frame(kind, 0, 0, NO_BODY);
  }

  /** The frame's length in bytes. */
  public int length() {
    return HEAD_BYTES + body.length;
  }

  /** The bytes before the body. */
  public byte[] head() {
    return ByteBuffer.allocate(HEAD_BYTES)
        .put(VERSION)
        .put((byte) kind.code)
        .put((byte) type)
        .put((byte) 0)
        .putLong(id)
        .array();
  }

  /** Serializes the whole frame. */
  public byte[] encode() {
    return ByteBuffer.allocate(length()).put(head()).put(body).array();
  }

  /**
   * Reads a frame that takes up all of {@code bytes}.
   *
   * @throws MalformedException if the frame is invalid or of an unknown version or kind
   */
  public static Frame decode(ByteBuffer bytes) throws MalformedException {
    if (bytes.remaining() < HEAD_BYTES) {
      throw new MalformedException("truncated frame of " + bytes.remaining() + " bytes");
    }
    byte version = bytes.get();
    byte kind = bytes.get();
    int type = bytes.get() & 0xff;
    byte reserved = bytes.get();
    if (version != VERSION || reserved != 0) {
      throw new MalformedException("unsupported frame version " + version);
    }
    long id = bytes.getLong();
    byte[] body = new byte[bytes.remaining()];
    bytes.get(body);
    return new Frame(Kind.of(kind), type, id, body);
  }
}
