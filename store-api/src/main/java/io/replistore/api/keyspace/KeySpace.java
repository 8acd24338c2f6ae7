package io.replistore.api.keyspace;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A typed view of the keys that begin with a prefix, with keys and values of the application's own
 * types. A key space has no data of its own: it reads and writes ordinary keys of the store. It
 * costs nothing to create or to keep. Thread-safe; calls block like those of the store.
 *
 * <p><b>Order.</b> Entries are ordered by their encoded keys, compared as unsigned bytes. For
 * {@link Codec#int64} this is numeric order, for {@link Codec#utf8} code point order.
 *
 * <p><b>Errors.</b> Every call can throw the exceptions of the corresponding call of the store,
 * such as {@link NotPermittedException} for a write to a {@code readOnly()} store. If a codec
 * cannot encode a key or a value that the caller has given, the call throws the exception of the
 * codec, and nothing has changed. If it cannot decode a key or a value from the store, the call
 * throws an {@link UndecodableException} that names the key; in a page or a stream, only the
 * affected {@link Entry} throws it. A key whose encoding is empty throws {@link EmptyKeyException}.
 *
 * <p><b>Transactions.</b> To change several keys or key spaces atomically, also across namespaces,
 * use the {@linkplain io.replistore.api.stm.Stm STM}. {@link #keyOf}, {@link #range} and {@link
 * #decode} work with plain keys, which have their meaning only in {@link #store}.
 *
 * <pre>{@code
 * KeySpace<String, Long> stock =
 *     store.coordination().keySpace("/stock/", Codec.utf8(), Codec.int64());
 * stock.put("apple", 7L);
 * long left = stock.update("apple", count -> count.orElse(0L) - 1);
 * }</pre>
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface KeySpace<K, V> {
  /** The store, namespace or read-only view that this key space was obtained from. */
  ReplicatedStore store();

  /** The prefix of all keys, as seen in {@link #store}. */
  Bytes prefix();

  /** The range of all keys of the store that belong to this key space. */
  KeyRange range();

  /**
   * The full store key for {@code key}: the prefix followed by the encoded key.
   *
   * @throws EmptyKeyException if its encoding is empty
   */
  Bytes keyOf(K key);

  /** The encoded value, as it is put into the store. */
  Bytes valueOf(V value);

  /**
   * Decodes a value that the store has under {@code wholeKey}.
   *
   * @throws UndecodableException if it cannot be decoded
   */
  V decodeValue(Bytes wholeKey, Bytes value);

  /**
   * Decodes an entry of the store.
   *
   * @throws UndecodableException if its key or its value cannot be decoded
   */
  Entry<K, V> decode(KeyValue entry);

  /** Reads one key linearizably; see {@link #get(Object, UnaryOperator)}. */
  default Optional<Entry<K, V>> get(K key) {
    return get(key, o -> o);
  }

  /**
   * Reads one key; empty if it does not exist.
   *
   * @throws UndecodableException if the value cannot be decoded
   */
  Optional<Entry<K, V>> get(K key, UnaryOperator<GetOptions> options);

  /** Puts with the default options; see {@link #put(Object, Object, UnaryOperator)}. */
  default Revision put(K key, V value) {
    return put(key, value, o -> o);
  }

  /** Sets the value of a key, and returns the revision of the put. */
  Revision put(K key, V value, UnaryOperator<PutOptions> options);

  /** Puts with the default options; see {@link #putIfAbsent(Object, Object, UnaryOperator)}. */
  default Optional<Revision> putIfAbsent(K key, V value) {
    return putIfAbsent(key, value, o -> o);
  }

  /**
   * Sets the value of a key if it does not exist, and returns the revision of the put; empty if the
   * key exists, and then nothing has changed.
   */
  default Optional<Revision> putIfAbsent(K key, V value, UnaryOperator<PutOptions> options) {
    return compareAndSet(key, Revision.ZERO, value, options);
  }

  /** As {@link #compareAndSet(Object, Revision, Object, UnaryOperator)} with default options. */
  default Optional<Revision> compareAndSet(K key, Revision expected, V value) {
    return compareAndSet(key, expected, value, o -> o);
  }

  /**
   * Compare-and-swap: sets the value of a key if its mod revision is {@code expected}; {@link
   * Revision#ZERO} means that the key must not exist. Returns the revision of the new put, or empty
   * if the condition does not hold, in which case nothing has changed.
   */
  Optional<Revision> compareAndSet(
      K key, Revision expected, V value, UnaryOperator<PutOptions> options);

  /**
   * Atomically replaces the value of a key with the result of {@code function}, and returns that
   * result. The key keeps its lease or TTL. This is an {@linkplain io.replistore.api.stm.Stm STM}
   * transaction on one key, with the same retries and exceptions.
   *
   * @param function receives the current value, or empty if the key does not exist. It may run
   *     several times, so it should have no side effects. If it throws, nothing has changed
   */
  V update(K key, Function<Optional<V>, V> function);

  /** Deletes a key, and returns whether it existed. */
  boolean delete(K key);

  /**
   * Deletes a key if its mod revision is {@code expected}. Returns the revision of the deletion, or
   * empty if the key has another revision or does not exist, in which case nothing has changed.
   */
  Optional<Revision> compareAndDelete(K key, Revision expected);

  /** Reads all entries linearizably; see {@link #entries(UnaryOperator)}. */
  default Entries<K, V> entries() {
    return entries(q -> q);
  }

  /**
   * Reads the entries that {@code query} selects, all at one revision. The whole result is held in
   * memory; see {@link io.replistore.api.kv.KeyValueStore#range(KeyRange, UnaryOperator)}.
   *
   * @throws InvalidRangeException if the bounds of the query are not in order
   */
  Entries<K, V> entries(UnaryOperator<KeyQuery<K>> query);

  /**
   * Works like {@link #entries(UnaryOperator)}, for the entries that follow {@code key} in the
   * query's order. Given the last key of a page and the same query, this reads the next page.
   *
   * @param key the exclusive bound, which need not exist. A key whose encoding is empty is lower
   *     than all others
   * @throws InvalidArgumentException if the query sorts by something other than the key
   */
  Entries<K, V> entriesAfter(K key, UnaryOperator<KeyQuery<K>> query);

  /** Streams all entries linearizably; see {@link #stream(UnaryOperator)}. */
  default Stream<Entry<K, V>> stream() {
    return stream(q -> q);
  }

  /**
   * Streams the entries that {@code query} selects, in ascending or descending key order and all at
   * one revision, without holding more than a page of them in memory; see {@link
   * io.replistore.api.kv.KeyValueStore#stream(KeyRange, UnaryOperator)}.
   *
   * @throws InvalidRangeException if the bounds of the query are not in order
   */
  Stream<Entry<K, V>> stream(UnaryOperator<KeyQuery<K>> query);

  /** Watches with the default options; see {@link #watch(UnaryOperator, KeySpaceWatcher)}. */
  default Watcher watch(KeySpaceWatcher<K, V> watcher) {
    return watch(o -> o, watcher);
  }

  /** Watches all keys of the key space; see {@link io.replistore.api.watch.Watches#watch}. */
  Watcher watch(UnaryOperator<WatchOptions> options, KeySpaceWatcher<K, V> watcher);

  /** Watches with the default options; see {@link #pull(UnaryOperator)}. */
  default WatchSource<KeySpaceSignal<K, V>> pull() {
    return pull(o -> o);
  }

  /** Watches all keys of the key space; see {@link io.replistore.api.watch.Watches#pull}. */
  WatchSource<KeySpaceSignal<K, V>> pull(UnaryOperator<WatchOptions> options);

  /** Keeps the key space in memory with the default limits; see {@link #view(UnaryOperator)}. */
  default KeySpaceView<K, V> view() {
    return view(o -> o);
  }

  /**
   * Keeps the key space in memory and follows its changes; see {@link
   * io.replistore.api.watch.Watches#view}.
   */
  KeySpaceView<K, V> view(UnaryOperator<ViewOptions> options);
}
