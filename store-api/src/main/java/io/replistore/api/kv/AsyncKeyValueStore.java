package io.replistore.api.kv;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The asynchronous form of {@link KeyValueStore}. The contract of {@link
 * io.replistore.api.AsyncStore} applies.
 *
 * <pre>{@code
 * store.async().kv().get("a").thenAccept(result -> System.out.println(result.utf8()));
 * }</pre>
 */
public interface AsyncKeyValueStore {
  /** Puts text with the default options; see {@link KeyValueStore#put(String, String)}. */
  default CompletableFuture<PutResult> put(String key, String value) {
    return put(key, value, o -> o);
  }

  /** Puts text; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default CompletableFuture<PutResult> put(
      String key, String value, UnaryOperator<PutOptions> options) {
    return put(Bytes.utf8(key), Bytes.utf8(value), options);
  }

  /**
   * Puts bytes under a text key, with the default options; see {@link #put(Bytes, Bytes,
   * UnaryOperator)}.
   */
  default CompletableFuture<PutResult> put(String key, Bytes value) {
    return put(key, value, o -> o);
  }

  /** Puts bytes under a text key; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default CompletableFuture<PutResult> put(
      String key, Bytes value, UnaryOperator<PutOptions> options) {
    return put(Bytes.utf8(key), value, options);
  }

  /** Sets the value of a key; see {@link KeyValueStore#put(Bytes, Bytes, UnaryOperator)}. */
  CompletableFuture<PutResult> put(Bytes key, Bytes value, UnaryOperator<PutOptions> options);

  /** Touches a key that is given as text; see {@link #touch(Bytes, UnaryOperator)}. */
  default CompletableFuture<PutResult> touch(String key, UnaryOperator<PutOptions> options) {
    return touch(Bytes.utf8(key), options);
  }

  /**
   * Puts a key again with its current value; see {@link KeyValueStore#touch(Bytes, UnaryOperator)}.
   */
  CompletableFuture<PutResult> touch(Bytes key, UnaryOperator<PutOptions> options);

  /** Reads one key linearizably; see {@link KeyValueStore#get(String)}. */
  default CompletableFuture<GetResult> get(String key) {
    return get(Bytes.utf8(key), o -> o);
  }

  /** Reads one key; see {@link KeyValueStore#get(Bytes, UnaryOperator)}. */
  CompletableFuture<GetResult> get(Bytes key, UnaryOperator<GetOptions> options);

  /** Reads a whole range linearizably; see {@link KeyValueStore#range(KeyRange)}. */
  default CompletableFuture<RangeResult> range(KeyRange range) {
    return range(range, o -> o);
  }

  /** Reads a range; see {@link KeyValueStore#range(KeyRange, UnaryOperator)}. */
  CompletableFuture<RangeResult> range(KeyRange range, UnaryOperator<RangeOptions> options);

  /** Deletes one key; see {@link KeyValueStore#delete(String)}. */
  default CompletableFuture<DeleteResult> delete(String key) {
    return delete(KeyRange.single(key), o -> o);
  }

  /** Deletes a range; see {@link KeyValueStore#delete(KeyRange, UnaryOperator)}. */
  CompletableFuture<DeleteResult> delete(KeyRange range, UnaryOperator<DeleteOptions> options);

  /** Compacts with the default options; see {@link KeyValueStore#compact(Revision)}. */
  default CompletableFuture<CompactResult> compact(Revision revision) {
    return compact(revision, o -> o);
  }

  /**
   * Discards the history before {@code revision}; see {@link KeyValueStore#compact(Revision,
   * UnaryOperator)}.
   */
  CompletableFuture<CompactResult> compact(
      Revision revision, UnaryOperator<CompactOptions> options);
}
