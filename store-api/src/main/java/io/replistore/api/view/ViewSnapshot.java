package io.replistore.api.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The content of a key range at exactly one revision. Immutable. Taking a snapshot costs nothing;
 * keeping it only needs memory for the entries that have changed since. Lookups take logarithmic
 * time. No call blocks.
 *
 * <pre>{@code
 * for (KeyValue entry : view.snapshot()) { ... } // in the order of the keys
 * }</pre>
 */
public interface ViewSnapshot extends Iterable<KeyValue> {
  /** Returns the revision of this snapshot; {@link Revision#ZERO} before the view was ready. */
  Revision revision();

  /** Returns the number of keys. */
  int size();

  /** Returns whether there is no key. */
  default boolean isEmpty() {
    return size() == 0;
  }

  /** Returns the entry of {@code key}; empty if the key does not exist. */
  Optional<KeyValue> get(Bytes key);

  /** Works like {@link #get(Bytes)}, for the UTF-8 encoding of {@code key}. */
  default Optional<KeyValue> get(String key) {
    return get(Bytes.utf8(key));
  }

  /** Returns the entry with the lowest key; empty if there is no key. */
  Optional<KeyValue> first();

  /** Returns the entry with the highest key; empty if there is no key. */
  Optional<KeyValue> last();

  /** Returns the entry with the highest key below {@code key}. */
  Optional<KeyValue> lower(Bytes key);

  /** Returns the entry with the highest key that is not above {@code key}. */
  Optional<KeyValue> floor(Bytes key);

  /** Returns the entry with the lowest key that is not below {@code key}. */
  Optional<KeyValue> ceiling(Bytes key);

  /** Returns the entry with the lowest key above {@code key}. */
  Optional<KeyValue> higher(Bytes key);

  /**
   * Returns the entries whose keys are in {@code range}, in the order of the keys, as a lazy
   * stream.
   */
  Stream<KeyValue> stream(KeyRange range);

  /** Returns all entries in the order of the keys, as a lazy stream. */
  default Stream<KeyValue> stream() {
    return StreamSupport.stream(spliterator(), false);
  }

  /**
   * Returns the entries as an unmodifiable map in the order of the keys. The map reads from this
   * snapshot, and nothing is copied. The same applies to its submaps and to its descending map.
   */
  default NavigableMap<Bytes, KeyValue> asMap() {
    return asMap(key -> key, key -> key, entry -> entry);
  }

  /**
   * Works like {@link #asMap()}, but with keys and values of other types, which are converted each
   * time they are accessed. The order is still that of the keys as bytes. If a conversion throws,
   * the call of the map that needed it throws the same exception.
   *
   * @param toBytes converts a key of the map to the key in this snapshot
   * @param toKey converts a key of this snapshot to the key in the map
   * @param toValue converts an entry to the value in the map, which must not be null
   */
  default <K, V> NavigableMap<K, V> asMap(
      Function<? super K, Bytes> toBytes,
      Function<? super Bytes, ? extends K> toKey,
      Function<? super KeyValue, ? extends V> toValue) {
    return new SnapshotMap<>(this, new Mapping<>(toBytes, toKey, toValue));
  }
}
