package io.replistore.api.stm;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.PutOptions;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The store as a transaction function sees it. Writes are buffered until the function returns, and
 * later reads of the function see them. A key is read from the store only once. This object may
 * only be used by the thread that runs the function, while the function runs; afterwards every call
 * throws {@link IllegalStateException}.
 *
 * <p>Reads block like those of the store, and can throw {@link UnavailableException} and {@link
 * StoreClosedException}; the function should not catch these. A function may read and write at most
 * {@link io.replistore.api.StoreLimits#txnOpsMax()} distinct keys; a call that exceeds this throws
 * {@link LimitExceededException}. Ranges cannot be read, because the commit can only check single
 * keys for changes.
 *
 * <p><b>Key spaces.</b> A key space always means the same keys of the store, whichever namespace it
 * was obtained from. It must lie inside the namespace of the transaction; one that does not, or
 * that belongs to another store, throws {@link InvalidArgumentException}. A write to a key space of
 * a read-only view throws {@link NotPermittedException}.
 */
public interface StmContext {
  /**
   * Commits only if all {@code guards} hold at that moment, for example the guard of a lock.
   * Otherwise the transaction throws {@link GuardFailedException} and is not retried, even if it
   * writes nothing. This applies at every isolation level. Each guard counts as a key.
   *
   * @throws LimitExceededException if there are too many keys
   */
  void when(Compare... guards);

  /**
   * The value of {@code key}, as this transaction has written it, or else as it is in the store;
   * empty if the key does not exist.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws LimitExceededException if {@code key} is too long, or there are too many keys
   */
  Optional<Bytes> get(Bytes key);

  /** As {@link #get(Bytes)}, for a key and a value that are UTF-8 text. */
  default Optional<String> get(String key) {
    return get(Bytes.utf8(key)).map(Bytes::utf8);
  }

  /**
   * The value of {@code key} in a key space; see {@link #get(Bytes)}.
   *
   * @throws io.replistore.api.error.UndecodableException if the value cannot be decoded
   */
  <K, V> Optional<V> get(KeySpace<K, V> space, K key);

  /**
   * Works like {@link #get(KeySpace, Object)} for each of {@code keys}, but sends at most one
   * request. Returns the keys that exist, in the given order.
   *
   * @throws io.replistore.api.error.ResponseTooLargeException if the values exceed one response
   */
  <K, V> Map<K, V> getAll(KeySpace<K, V> space, Collection<? extends K> keys);

  /**
   * The revision of the latest put of {@code key} in the store, ignoring the writes of this
   * transaction; {@link Revision#ZERO} if it does not exist. Counts as a read.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws LimitExceededException if {@code key} is too long, or there are too many keys
   */
  Revision modRevision(Bytes key);

  /**
   * The entry of {@code key} in the store, ignoring the writes of this transaction. Counts as a
   * read.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws LimitExceededException if {@code key} is too long, or there are too many keys
   */
  Optional<KeyValue> stored(Bytes key);

  /** Puts with the default options; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default void put(Bytes key, Bytes value) {
    put(key, value, o -> o);
  }

  /**
   * Sets the value of {@code key} when the transaction commits. If a key is written several times,
   * the last write wins.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws LimitExceededException if there are too many keys
   */
  void put(Bytes key, Bytes value, UnaryOperator<PutOptions> options);

  /** Puts a key and a value as UTF-8; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default void put(String key, String value) {
    put(Bytes.utf8(key), Bytes.utf8(value));
  }

  /** Puts with the default options; see {@link #put(KeySpace, Object, Object, UnaryOperator)}. */
  default <K, V> void put(KeySpace<K, V> space, K key, V value) {
    put(space, key, value, o -> o);
  }

  /** Puts into a key space; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  <K, V> void put(KeySpace<K, V> space, K key, V value, UnaryOperator<PutOptions> options);

  /**
   * Deletes {@code key} when the transaction commits. If a key is written several times, the last
   * write wins.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws LimitExceededException if there are too many keys
   */
  void delete(Bytes key);

  /** As {@link #delete(Bytes)}, for a key that is UTF-8 text. */
  default void delete(String key) {
    delete(Bytes.utf8(key));
  }

  /** Deletes from a key space; see {@link #delete(Bytes)}. */
  <K, V> void delete(KeySpace<K, V> space, K key);
}
