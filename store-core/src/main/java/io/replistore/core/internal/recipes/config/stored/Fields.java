package io.replistore.core.internal.recipes.config.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** Writes and reads the numbers and length-prefixed fields of a history. */
public final class Fields {
  /** The encoding of a record, which its first byte names. */
  public enum Layout {
    /** The only layout that 0.5.0 reads. */
    BINARY(1),
    /** Each byte is one character, so that applications can list all their keys as UTF-8 text. */
    TEXT(2);

    private final int marker;

    Layout(int marker) {
      this.marker = marker;
    }

    public static Layout of(Bytes stored) {
      return !stored.isEmpty() && stored.asReadOnlyBuffer().get() == BINARY.marker ? BINARY : TEXT;
    }
  }

  private final Layout layout;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  public Fields(Layout layout) {
    this.layout = layout;
    out.write(layout.marker);
  }

  public Fields add(long number) {
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    return this;
  }

  public Fields add(boolean flag) {
    return addByte(flag ? 1 : 0);
  }

  Fields addByte(int value) {
    out.write(value);
    return this;
  }

  public Fields add(Bytes field) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(field.length()).array());
    out.writeBytes(field.toByteArray());
    return this;
  }

  public Fields add(Optional<Bytes> field) {
    add(field.isPresent());
    field.ifPresent(this::add);
    return this;
  }

  public Bytes toBytes() {
    return layout == Layout.TEXT
        ? Bytes.utf8(out.toString(ISO_8859_1))
        : Bytes.of(out.toByteArray());
  }

  /** Empty if {@code stored} has an unknown layout, or was overwritten with something else. */
  static <T> Optional<T> decode(Bytes stored, Function<ByteBuffer, T> reader) {
    Layout layout = Layout.of(stored);
    ByteBuffer in =
        layout == Layout.TEXT
            ? ByteBuffer.wrap(stored.utf8().getBytes(ISO_8859_1))
            : stored.asReadOnlyBuffer();
    try {
      return in.get() == layout.marker ? Optional.of(reader.apply(in)) : Optional.empty();
    } catch (BufferUnderflowException | IndexOutOfBoundsException | InvalidArgumentException e) {
      return Optional.empty();
    }
  }

  static Bytes read(ByteBuffer in) {
    int length = in.getInt();
    Bytes field = Bytes.copyOf(in.slice(in.position(), length));
    in.position(in.position() + length);
    return field;
  }

  static Optional<Bytes> readOptional(ByteBuffer in) {
    return in.get() == 0 ? Optional.empty() : Optional.of(read(in));
  }
}
