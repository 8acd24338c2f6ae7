package io.replistore.raft.internal.common.wire;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.shaded.caucho.hessian.io.Hessian2Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes values one after the other as Hessian 2 scalars. No object, list, map or class name is
 * ever written; {@link HessianReader} reads the same values in the same order. Not thread-safe, and
 * unusable after {@link #toByteArray}.
 */
final class HessianWriter {
  private final Buffer buffer;
  private boolean isOver;

  HessianWriter(int expectedBytes) {
    buffer = Buffer.take(expectedBytes);
  }

  /**
   * A buffer that successive writers reuse, because a new one would allocate ten times the size of
   * a small command. Idle buffers are kept in slots striped by thread.
   */
  private static final class Buffer extends ByteArrayOutputStream {
    private static final int KEPT_BYTES_MAX = 16 << 10;
    private static final int KEPT_COUNT_MAX = 64;
    private static final AtomicReferenceArray<@Nullable Buffer> IDLE =
        new AtomicReferenceArray<>(KEPT_COUNT_MAX);

    private final Hessian2Output out = new Hessian2Output(this);

    private Buffer(int bytes) {
      super(bytes);
    }

    static Buffer take(int expectedBytes) {
      Buffer idle = expectedBytes > KEPT_BYTES_MAX ? null : IDLE.getAndSet(place(), null);
      return idle == null ? new Buffer(expectedBytes) : idle;
    }

    void release() {
      if (buf.length <= KEPT_BYTES_MAX) {
        reset();
        IDLE.set(place(), this);
      }
    }

    private static int place() {
      return Math.floorMod(Thread.currentThread().hashCode(), KEPT_COUNT_MAX);
    }
  }

  HessianWriter putInt(int value) {
    try {
      out().writeInt(value);
      return this;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  HessianWriter putLong(long value) {
    try {
      out().writeLong(value);
      return this;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  HessianWriter putBoolean(boolean value) {
    try {
      out().writeBoolean(value);
      return this;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  HessianWriter putString(String value) {
    try {
      out().writeString(value);
      return this;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  HessianWriter putDuration(Duration value) {
    return putLong(value.getSeconds()).putInt(value.getNano());
  }

  /**
   * Writes the length, then the bytes, so that a reader can validate the size before it allocates.
   */
  HessianWriter putBytes(byte[] value) {
    try {
      out().writeInt(value.length);
      out().writeBytes(value);
      return this;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  HessianWriter putBytes(Bytes value) {
    return putBytes(UnsafeBytes.array(value));
  }

  /** Writes whether there is a value, then the value. */
  HessianWriter putNullableBytes(@Nullable Bytes value) {
    putBoolean(value != null);
    return value == null ? this : putBytes(value);
  }

  HessianWriter putId(MemberId id) {
    return putString(id.name());
  }

  HessianWriter putMember(Member member) {
    return putId(member.id()).putString(member.address()).putBoolean(member.voter());
  }

  /** Writes the count, then calls {@code put} for each element. */
  <T> HessianWriter putAll(Collection<T> elements, Consumer<T> put) {
    putInt(elements.size());
    elements.forEach(put);
    return this;
  }

  /** Writes whether there is a value, then calls {@code put} for it. */
  <T> HessianWriter putOptional(Optional<T> value, Consumer<T> put) {
    putBoolean(value.isPresent());
    value.ifPresent(put);
    return this;
  }

  byte[] toByteArray() {
    try {
      out().flush();
    } catch (IOException e) {
      throw failure(e);
    }
    byte[] written = buffer.toByteArray();
    isOver = true;
    buffer.release();
    return written;
  }

  private Hessian2Output out() {
    if (isOver) {
      throw new IllegalStateException("toByteArray() was already called");
    }
    return buffer.out;
  }

  /** Each method catches by itself, because a lambda per value is slow until C2 has compiled it. */
  private static UncheckedIOException failure(IOException cause) {
    return new UncheckedIOException("writing to memory failed", cause);
  }
}
