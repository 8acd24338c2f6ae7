package io.replistore.core.internal.common.tls;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Private keys in the forms that older tools write: PKCS#1 for RSA, SEC 1 for elliptic curves. Java
 * reads only PKCS#8, which has the same bytes inside, after the name of the algorithm.
 */
final class TraditionalKeys {
  private static final int INTEGER = 0x02;
  private static final int OCTETS = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final int CURVE = 0xa0;

  private static final byte[] VERSION = element(INTEGER, new byte[1]);

  /** The object identifier of rsaEncryption, and a null for its parameters. */
  private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");

  /** The object identifier of ecPublicKey; the curve follows. */
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private TraditionalKeys() {}

  static byte[] ofRsa(byte[] key) {
    return wrapped(RSA, key);
  }

  static byte[] ofCurve(byte[] key) throws GeneralSecurityException {
    return wrapped(joined(EC, curveIn(key)), key);
  }

  private static byte[] wrapped(byte[] algorithm, byte[] key) {
    return element(SEQUENCE, joined(VERSION, element(SEQUENCE, algorithm), element(OCTETS, key)));
  }

  /** Extracts the curve from the key, which is a sequence of version, private value and curve. */
  private static byte[] curveIn(byte[] key) throws GeneralSecurityException {
    try {
      ByteBuffer fields = ByteBuffer.wrap(next(ByteBuffer.wrap(key), SEQUENCE));
      next(fields, INTEGER);
      next(fields, OCTETS);
      return next(fields, CURVE);
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new GeneralSecurityException("the key does not name its curve", e);
    }
  }

  private static byte[] next(ByteBuffer in, int tag) {
    if ((in.get() & 0xff) != tag) {
      throw new IllegalArgumentException("unexpected DER tag");
    }
    int length = in.get() & 0xff;
    if (length >= 0x80) {
      int bytes = length & 0x7f;
      length = 0;
      for (int i = 0; i < bytes; i++) {
        length = (length << 8) | (in.get() & 0xff);
      }
    }
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException("DER element is too long");
    }
    byte[] content = new byte[length];
    in.get(content);
    return content;
  }

  private static byte[] element(int tag, byte[] content) {
    int length = content.length;
    byte[] head;
    if (length < 0x80) {
      head = new byte[] {(byte) tag, (byte) length};
    } else if (length < 0x100) {
      head = new byte[] {(byte) tag, (byte) 0x81, (byte) length};
    } else {
      head = new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
    }
    return joined(head, content);
  }

  private static byte[] joined(byte[]... parts) {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(parts).mapToInt(part -> part.length).sum());
    Arrays.stream(parts).forEach(all::put);
    return all.array();
  }
}
