package io.replistore.api.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part of a snapshot as an unmodifiable map, in ascending or descending order of the keys as
 * bytes. It reads from the snapshot, and has no entries of its own.
 */
final class SnapshotMap<K, V> extends AbstractMap<K, V> implements NavigableMap<K, V> {
  private final ViewSnapshot snapshot;
  private final Mapping<K, V> mapping;
  private final Bounds bounds;
  private final boolean descending;

  SnapshotMap(ViewSnapshot snapshot, Mapping<K, V> mapping) {
    this(snapshot, mapping, Bounds.NONE, false);
  }

  private SnapshotMap(
      ViewSnapshot snapshot, Mapping<K, V> mapping, Bounds bounds, boolean descending) {
    this.snapshot = snapshot;
    this.mapping = mapping;
    this.bounds = bounds;
    this.descending = descending;
  }

  @SuppressWarnings(
      "unchecked") // As in every map, a key of another type causes a ClassCastException.
  private Bytes bytes(Object key) {
    return mapping.toBytes().apply((K) key);
  }

  private Optional<KeyValue> find(Object key) {
    Bytes bytes = bytes(key);
    return bounds.contains(bytes) ? snapshot.get(bytes) : Optional.empty();
  }

  @Override
  public @Nullable V get(Object key) {
    return find(key).<V>map(mapping.toValue()).orElse(null);
  }

  @Override
  public boolean containsKey(Object key) {
    return find(key).isPresent();
  }

  @Override
  public int size() {
    return bounds.equals(Bounds.NONE)
        ? snapshot.size()
        : (int) snapshot.stream(bounds.range()).count();
  }

  @Override
  public boolean isEmpty() {
    return end(true).isEmpty();
  }

  /** The lowest entry, or the highest. */
  private Optional<KeyValue> end(boolean lowest) {
    Bytes low = bounds.low();
    Bytes high = bounds.high();
    Optional<KeyValue> found;
    if (lowest) {
      found = low == null ? snapshot.first() : snapshot.ceiling(low);
    } else {
      found = high == null ? snapshot.last() : snapshot.lower(high);
    }
    return found.filter(entry -> bounds.contains(entry.key()));
  }

  /** The entry next to {@code key}, above or below it. */
  private Optional<KeyValue> next(Bytes key, boolean above, boolean inclusive) {
    Bytes low = bounds.low();
    Bytes high = bounds.high();
    if (above ? low != null && key.compareTo(low) < 0 : high != null && key.compareTo(high) >= 0) {
      return end(above);
    }
    Optional<KeyValue> found;
    if (above) {
      found = inclusive ? snapshot.ceiling(key) : snapshot.higher(key);
    } else {
      found = inclusive ? snapshot.floor(key) : snapshot.lower(key);
    }
    return found.filter(entry -> bounds.contains(entry.key()));
  }

  private Map.@Nullable Entry<K, V> entry(Optional<KeyValue> found) {
    return found.map(mapping::entry).orElse(null);
  }

  private @Nullable K key(Optional<KeyValue> found) {
    return found.map(KeyValue::key).<K>map(mapping.toKey()).orElse(null);
  }

  @Override
  public Map.@Nullable Entry<K, V> lowerEntry(K key) {
    return entry(next(bytes(key), descending, false));
  }

  @Override
  public @Nullable K lowerKey(K key) {
    return key(next(bytes(key), descending, false));
  }

  @Override
  public Map.@Nullable Entry<K, V> floorEntry(K key) {
    return entry(next(bytes(key), descending, true));
  }

  @Override
  public @Nullable K floorKey(K key) {
    return key(next(bytes(key), descending, true));
  }

  @Override
  public Map.@Nullable Entry<K, V> ceilingEntry(K key) {
    return entry(next(bytes(key), !descending, true));
  }

  @Override
  public @Nullable K ceilingKey(K key) {
    return key(next(bytes(key), !descending, true));
  }

  @Override
  public Map.@Nullable Entry<K, V> higherEntry(K key) {
    return entry(next(bytes(key), !descending, false));
  }

  @Override
  public @Nullable K higherKey(K key) {
    return key(next(bytes(key), !descending, false));
  }

  @Override
  public Map.@Nullable Entry<K, V> firstEntry() {
    return entry(end(!descending));
  }

  @Override
  public Map.@Nullable Entry<K, V> lastEntry() {
    return entry(end(descending));
  }

  @Override
  public K firstKey() {
    return mapping.toKey().apply(end(!descending).orElseThrow(NoSuchElementException::new).key());
  }

  @Override
  public K lastKey() {
    return mapping.toKey().apply(end(descending).orElseThrow(NoSuchElementException::new).key());
  }

  @Override
  public Map.Entry<K, V> pollFirstEntry() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map.Entry<K, V> pollLastEntry() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Comparator<? super K> comparator() {
    Comparator<K> ascending = Comparator.comparing(this::bytes);
    return descending ? ascending.reversed() : ascending;
  }

  @Override
  public NavigableMap<K, V> descendingMap() {
    return new SnapshotMap<>(snapshot, mapping, bounds, !descending);
  }

  @Override
  public NavigableMap<K, V> subMap(K from, boolean fromInclusive, K to, boolean toInclusive) {
    if (comparator().compare(from, to) > 0) {
      throw new IllegalArgumentException("the first key comes after the last one");
    }
    Bounds withFirst = bounded(bounds, from, fromInclusive, !descending);
    return part(bounded(withFirst, to, toInclusive, descending));
  }

  @Override
  public NavigableMap<K, V> headMap(K to, boolean inclusive) {
    return part(bounded(bounds, to, inclusive, descending));
  }

  @Override
  public NavigableMap<K, V> tailMap(K from, boolean inclusive) {
    return part(bounded(bounds, from, inclusive, !descending));
  }

  private NavigableMap<K, V> part(Bounds narrowed) {
    return new SnapshotMap<>(snapshot, mapping, narrowed, descending);
  }

  /** The part of {@code wider} that lies above or below {@code key}. */
  private Bounds bounded(Bounds wider, K key, boolean inclusive, boolean above) {
    Bytes bytes = bytes(key);
    if (inclusive ? !bounds.contains(bytes) : !bounds.touches(bytes)) {
      throw new IllegalArgumentException("a key outside of this part of the map");
    }
    return above ? wider.from(bytes, inclusive) : wider.until(bytes, inclusive);
  }

  @Override
  public NavigableMap<K, V> subMap(K from, K to) {
    return subMap(from, true, to, false);
  }

  @Override
  public NavigableMap<K, V> headMap(K to) {
    return headMap(to, false);
  }

  @Override
  public NavigableMap<K, V> tailMap(K from) {
    return tailMap(from, true);
  }

  @Override
  public NavigableSet<K> navigableKeySet() {
    return new SnapshotKeys<>(this);
  }

  @Override
  public NavigableSet<K> keySet() {
    return navigableKeySet();
  }

  @Override
  public NavigableSet<K> descendingKeySet() {
    return descendingMap().navigableKeySet();
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<K, V>> iterator() {
        return mapped(mapping::entry);
      }

      @Override
      public int size() {
        return SnapshotMap.this.size();
      }

      @Override
      public Spliterator<Map.Entry<K, V>> spliterator() {
        return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.DISTINCT);
      }
    };
  }

  @Override
  public Collection<V> values() {
    return new AbstractCollection<>() {
      @Override
      public Iterator<V> iterator() {
        return mapped(entry -> mapping.entry(entry).getValue());
      }

      @Override
      public int size() {
        return SnapshotMap.this.size();
      }

      @Override
      public boolean isEmpty() {
        return SnapshotMap.this.isEmpty();
      }

      @Override
      public Spliterator<V> spliterator() {
        return Spliterators.spliterator(this, Spliterator.ORDERED);
      }
    };
  }

  /** The keys in order, without looking at the values. */
  Iterator<K> keys() {
    return mapped(entry -> mapping.toKey().apply(entry.key()));
  }

  private <E> Iterator<E> mapped(Function<KeyValue, E> what) {
    return descending
        ? new Downwards<>(end(false), entry -> next(entry.key(), false, false), what)
        : snapshot.stream(bounds.range()).map(what).iterator();
  }
}
