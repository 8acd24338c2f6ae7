package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** A RocksDB iterator. Holds a snapshot reference until closed. Not thread-safe. */
final class RocksDbIterator implements StorageIterator {
  /** Large enough for an index entry with the longest inline value. */
  private static final int BUFFER_BYTES = 2 << 10;

  private final RocksDbSnapshot snapshot;
  private final Table table;
  private final byte[] from;
  private final byte @Nullable [] to;
  private final boolean descending;

  /** Whether the {@link CacheFiller} learns of the seeks. */
  private final boolean reportsSeeks;

  private final NativeHandles handles = new NativeHandles();
  private final RocksIterator iterator;

  /** Reused for small keys and values, which is faster than letting RocksDB allocate an array. */
  private final byte[] buffer = new byte[BUFFER_BYTES];

  /**
   * The seek to the first key waits until that key is needed. That seek steps over all leading
   * tombstones, which a caller that begins with its own seek would pay for with each new iterator.
   */
  private boolean isPositioned;

  private boolean valid;
  private boolean closed;

  enum Mode {
    ASCENDING,
    DESCENDING,

    /** Ascending, and adds nothing to the block cache. */
    SCAN
  }

  /** Takes over the caller's reference to {@code snapshot}, unless this throws. */
  RocksDbIterator(
      RocksDbSnapshot snapshot, Table table, byte[] from, byte @Nullable [] to, Mode mode) {
    this.snapshot = snapshot;
    this.table = table;
    this.from = from;
    this.to = to;
    this.descending = mode == Mode.DESCENDING;
    boolean isWriter = snapshot.filler().isWriter();
    this.reportsSeeks = mode != Mode.SCAN && !isWriter;
    RocksDatabase database = snapshot.database();
    try {
      ReadOptions options = bounded(snapshot.readOptions(mode != Mode.SCAN && isWriter));
      this.iterator = handles.own(database.db().newIterator(database.family(table), options));
    } catch (RuntimeException | Error e) {
      handles.close();
      throw e;
    }
  }

  /**
   * Sets RocksDB's upper bound. Without the bound, RocksDB could scan many tombstones beyond the
   * range while looking for the next live entry. In ascending order, the lower bound is enforced by
   * {@link #seek}, which is cheaper.
   */
  private ReadOptions bounded(ReadOptions unbounded) {
    if (to == null) {
      return unbounded;
    }
    ReadOptions options = handles.own(new ReadOptions(unbounded));
    options.setIterateUpperBound(handles.own(new Slice(to)));
    return descending ? options.setIterateLowerBound(handles.own(new Slice(from))) : options;
  }

  @Override
  public boolean isValid() {
    checkOpen();
    if (!isPositioned) {
      seek(descending ? Objects.requireNonNull(to) : from);
    }
    return valid;
  }

  @Override
  public void next() {
    checkValid();
    if (descending) {
      iterator.prev();
    } else {
      iterator.next();
    }
    arrive();
  }

  @Override
  public void seek(byte[] key) {
    checkOpen();
    isPositioned = true;
    if (descending) {
      iterator.seekForPrev(key); // RocksDB enforces both bounds.
    } else {
      byte[] target = Arrays.compareUnsigned(key, from) < 0 ? from : key;
      if (to != null && Arrays.compareUnsigned(target, to) >= 0) {
        valid = false;
        return;
      }
      iterator.seek(target);
    }
    arrive();
    if (valid && reportsSeeks && CacheFiller.isSampled()) {
      snapshot.filler().repeat(table, key());
    }
  }

  /**
   * Throws if RocksDB hit a corrupt block, which would otherwise look like the end of the range.
   */
  private void arrive() {
    valid = iterator.isValid();
    if (!valid) {
      try {
        iterator.status();
      } catch (RocksDBException e) {
        throw RocksDbFailures.of(snapshot.directory(), e);
      }
    }
  }

  @Override
  public byte[] key() {
    return readKey(this::keep);
  }

  @Override
  public byte[] value() {
    return readValue(this::keep);
  }

  @SuppressWarnings("ReferenceEquality")
  private byte[] keep(byte[] bytes, int length) {
    return bytes == buffer ? Arrays.copyOf(bytes, length) : bytes;
  }

  @Override
  public <T> T readKey(Decoder<T> decoder) {
    return read(iterator::key, decoder);
  }

  @Override
  public <T> T readValue(Decoder<T> decoder) {
    return read(iterator::value, decoder);
  }

  /**
   * Reads the key or the value. Uses a ByteBuffer because older RocksDB versions, which an
   * application may supply, have no array overload.
   *
   * @param part copies as many bytes as fit and returns the full length
   */
  private <T> T read(ToIntFunction<ByteBuffer> part, Decoder<T> decoder) {
    checkValid();
    byte[] bytes = buffer;
    int length = part.applyAsInt(ByteBuffer.wrap(bytes));
    if (length > bytes.length) {
      bytes = new byte[length];
      length = part.applyAsInt(ByteBuffer.wrap(bytes));
    }
    return decoder.decode(bytes, length);
  }

  private void checkValid() {
    if (!isValid()) {
      throw new IllegalStateException("the iterator is not positioned on an entry");
    }
  }

  private void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the iterator is closed");
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      handles.close();
      snapshot.uses().release();
    }
  }
}
