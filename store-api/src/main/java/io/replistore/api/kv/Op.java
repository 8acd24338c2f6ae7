package io.replistore.api.kv;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.EmptyKeyException;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a transaction.
 *
 * <p>The timeout and the consistency in the options of an operation are ignored. {@link TxnOptions}
 * sets them for the whole transaction.
 *
 * <p>A read-only transaction waits for the highest {@link RangeOptions#notOlderThan} of its reads,
 * in both branches and at any depth, before it evaluates its conditions. A transaction with a put
 * or a delete does not wait: it runs after every write that was committed before it, so it sees
 * every revision that a response has reported.
 *
 * <pre>{@code
 * Op.put("/lock/x", "me", o -> o.lease(lease.id()));
 * Op.range(KeyRange.prefix("/jobs/"), o -> o.limit(10));
 * Op.delete("/jobs/1");
 * }</pre>
 */
public sealed interface Op {
  /**
   * Puts a key.
   *
   * @param key the key, which must not be empty
   * @param value the new value, or null to keep the current one
   * @param options the options of the put
   */
  record Put(Bytes key, @Nullable Bytes value, PutOptions options) implements Op {
    /**
     * Validates the key.
     *
     * @throws EmptyKeyException if {@code key} is empty
     */
    public Put {
      if (key.isEmpty()) {
        throw new EmptyKeyException();
      }
      Objects.requireNonNull(options, "options");
    }
  }

  /**
   * Reads a range. Its consistency is that of the whole transaction, see {@link
   * TxnOptions#consistency()}; the consistency in {@code options} is ignored.
   *
   * @param range the keys
   * @param options which entries to return, and which of their fields
   */
  record Range(KeyRange range, RangeOptions options) implements Op {
    /** Checks that no component is null. */
    public Range {
      Objects.requireNonNull(range, "range");
      Objects.requireNonNull(options, "options");
    }
  }

  /**
   * Deletes a range.
   *
   * @param range the keys
   * @param options the options of the delete
   */
  record Delete(KeyRange range, DeleteOptions options) implements Op {
    /** Checks that no component is null. */
    public Delete {
      Objects.requireNonNull(range, "range");
      Objects.requireNonNull(options, "options");
    }
  }

  /**
   * Runs a transaction inside this one. Its compares see the store as it was before the outermost
   * transaction began.
   *
   * @param request the inner transaction
   */
  record Nested(TxnRequest request) implements Op {
    /** Checks that {@code request} is not null. */
    public Nested {
      Objects.requireNonNull(request, "request");
    }
  }

  /** Puts a key and a value, both encoded as UTF-8. */
  static Op put(String key, String value) {
    return put(Bytes.utf8(key), Bytes.utf8(value), o -> o);
  }

  /** Puts a key and a value as UTF-8; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  static Op put(String key, String value, UnaryOperator<PutOptions> options) {
    return put(Bytes.utf8(key), Bytes.utf8(value), options);
  }

  /**
   * Puts bytes under a text key, with the default options; see {@link #put(Bytes, Bytes,
   * UnaryOperator)}.
   */
  static Op put(String key, Bytes value) {
    return put(key, value, o -> o);
  }

  /** Puts bytes under a text key; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  static Op put(String key, Bytes value, UnaryOperator<PutOptions> options) {
    return put(Bytes.utf8(key), value, options);
  }

  /** Puts a key with the default options; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  static Op put(Bytes key, Bytes value) {
    return put(key, value, o -> o);
  }

  /**
   * Puts a key; see {@link KeyValueStore#put(Bytes, Bytes, UnaryOperator)}.
   *
   * @throws EmptyKeyException if {@code key} is empty
   */
  static Op put(Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
    // In Put, null means "keep the current value". Only touch may pass null.
    Objects.requireNonNull(value, "value");
    return new Put(key, value, options.apply(PutOptions.DEFAULT));
  }

  /** Touches a key that is given as text; see {@link #touch(Bytes, UnaryOperator)}. */
  static Op touch(String key, UnaryOperator<PutOptions> options) {
    return touch(Bytes.utf8(key), options);
  }

  /**
   * Puts a key again with its current value; see {@link KeyValueStore#touch(Bytes, UnaryOperator)}.
   *
   * @throws EmptyKeyException if {@code key} is empty
   */
  static Op touch(Bytes key, UnaryOperator<PutOptions> options) {
    return new Put(key, null, options.apply(PutOptions.TOUCH));
  }

  /** Reads one key; the result is a {@link RangeResult} with at most one entry. */
  static Op get(String key) {
    return get(Bytes.utf8(key));
  }

  /** Reads one key; the result is a {@link RangeResult} with at most one entry. */
  static Op get(Bytes key) {
    return range(KeyRange.single(key), o -> o);
  }

  /** Reads a whole range; see {@link KeyValueStore#range(KeyRange)}. */
  static Op range(KeyRange range) {
    return range(range, o -> o);
  }

  /** Reads a range; see {@link KeyValueStore#range(KeyRange, UnaryOperator)}. */
  static Op range(KeyRange range, UnaryOperator<RangeOptions> options) {
    return new Range(range, options.apply(RangeOptions.DEFAULT));
  }

  /** Deletes one key. */
  static Op delete(String key) {
    return delete(KeyRange.single(key), o -> o);
  }

  /** Deletes one key. */
  static Op delete(Bytes key) {
    return delete(KeyRange.single(key), o -> o);
  }

  /** Deletes a range with the default options. */
  static Op delete(KeyRange range) {
    return delete(range, o -> o);
  }

  /** Deletes a range; see {@link KeyValueStore#delete(KeyRange, UnaryOperator)}. */
  static Op delete(KeyRange range, UnaryOperator<DeleteOptions> options) {
    return new Delete(range, options.apply(DeleteOptions.DEFAULT));
  }

  /** Runs a transaction inside this one. */
  static Op nested(TxnRequest request) {
    return new Nested(request);
  }
}
