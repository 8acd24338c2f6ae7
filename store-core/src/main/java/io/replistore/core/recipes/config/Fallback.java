package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A stored copy of the last valid content. The layout is a version byte, the revision, and then
 * length-prefixed fields: the digest, and each name and value.
 *
 * @param revision a revision at which the store had {@code content}
 * @param rejectedDigest the {@link #digest} of the invalid content that this copy stands in for
 */
record Fallback(Revision revision, Bytes rejectedDigest, ConfigContent content) {
  private static final byte LAYOUT = 1;

  /** Identifies {@code content} by its names and values. */
  static Bytes digest(ConfigContent content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write(out, content);
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(out.toByteArray());
      return Bytes.utf8(HexFormat.of().formatHex(hash, 0, 16));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }

  Bytes encode() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(LAYOUT);
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(revision.value()).array());
    write(out, rejectedDigest);
    write(out, content);
    return Bytes.of(out.toByteArray());
  }

  private static void write(ByteArrayOutputStream out, ConfigContent content) {
    content
        .named()
        .forEach(
            (name, value) -> {
              write(out, name);
              write(out, value);
            });
  }

  private static void write(ByteArrayOutputStream out, Bytes field) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(field.length()).array());
    out.writeBytes(field.toByteArray());
  }

  /** Empty if {@code stored} has an unknown layout, or was overwritten with something else. */
  static Optional<Fallback> decode(Bytes stored) {
    ByteBuffer in = stored.asReadOnlyBuffer();
    try {
      if (in.get() != LAYOUT) {
        return Optional.empty();
      }
      long revision = in.getLong();
      Bytes digest = read(in);
      TreeMap<Bytes, Bytes> values = new TreeMap<>();
      while (in.hasRemaining()) {
        values.put(read(in), read(in));
      }
      return revision < 0
          ? Optional.empty()
          : Optional.of(new Fallback(Revision.of(revision), digest, new ConfigContent(values)));
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private static Bytes read(ByteBuffer in) {
    int length = in.getInt();
    Bytes field = Bytes.copyOf(in.slice(in.position(), length));
    in.position(in.position() + length);
    return field;
  }
}
