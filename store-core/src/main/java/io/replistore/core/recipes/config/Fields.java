package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** Writes and reads the numbers and length-prefixed fields of fallbacks and histories. */
final class Fields {
  private static final byte LAYOUT = 1;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  Fields() {
    out.write(LAYOUT);
  }

  Fields add(long number) {
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    return this;
  }

  Fields add(boolean flag) {
    out.write(flag ? 1 : 0);
    return this;
  }

  Fields add(Bytes field) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(field.length()).array());
    out.writeBytes(field.toByteArray());
    return this;
  }

  Fields add(Optional<Bytes> field) {
    add(field.isPresent());
    field.ifPresent(this::add);
    return this;
  }

  Bytes toBytes() {
    return Bytes.of(out.toByteArray());
  }

  /** Empty if {@code stored} has an unknown layout, or was overwritten with something else. */
  static <T> Optional<T> decode(Bytes stored, Function<ByteBuffer, T> reader) {
    ByteBuffer in = stored.asReadOnlyBuffer();
    try {
      return in.get() == LAYOUT ? Optional.of(reader.apply(in)) : Optional.empty();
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
