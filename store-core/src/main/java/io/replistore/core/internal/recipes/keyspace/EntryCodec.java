package io.replistore.core.internal.recipes.keyspace;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.error.UndecodableException.Part;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.kv.Sort;
import java.util.Optional;

/**
 * Converts entries of the store to entries of a key space, and back.
 *
 * @param prefix what the keys of the store begin with
 * @param keys the codec for the rest of each key
 * @param values the codec for the values
 */
record EntryCodec<K, V>(Bytes prefix, Codec<K> keys, Codec<V> values) {
  Bytes keyOf(K key) {
    Bytes encoded = keys.encode(key);
    if (encoded.isEmpty()) {
      throw new EmptyKeyException();
    }
    return prefix.concat(encoded);
  }

  K decodeKey(Bytes whole) {
    try {
      return keys.decode(whole.slice(prefix.length(), whole.length()));
    } catch (Throwable e) {
      throw new UndecodableException(whole, Part.KEY, ApplicationFailures.caught(e));
    }
  }

  V decodeValue(Bytes whole, Bytes value) {
    try {
      return values.decode(value);
    } catch (Throwable e) {
      throw new UndecodableException(whole, Part.VALUE, ApplicationFailures.caught(e));
    }
  }

  Entry<K, V> decode(KeyValue entry) {
    return new Entry<>(
        decodeKey(entry.key()),
        decodeValue(entry.key(), entry.value()),
        entry.createRevision(),
        entry.modRevision(),
        entry.version(),
        entry.lease());
  }

  /** All keys of the key space. The key that equals the prefix is not one of them. */
  KeyRange all() {
    return from(prefix.concat(Bytes.of((byte) 0)));
  }

  /** The keys of the key space from {@code start} on. */
  private KeyRange from(Bytes start) {
    Bytes end = KeyRange.prefix(prefix).endExclusive();
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  KeyRange range(KeyQuery<K> query) {
    Bytes start = query.from().map(this::keyOf).orElse(all().start());
    Optional<Bytes> end = query.before().map(this::keyOf);
    if (end.isPresent() && query.from().isEmpty() && end.get().compareTo(start) <= 0) {
      return KeyRange.none();
    }
    return end.isPresent() ? KeyRange.closedOpen(start, end.get()) : from(start);
  }

  /** The keys of {@code query} that follow {@code key} in its order. */
  KeyRange rangeAfter(K key, KeyQuery<K> query) {
    Sort sort = query.options().sort();
    if (sort.target() != Sort.Target.KEY) {
      throw new InvalidArgumentException(
          "sort", sort.toString(), "must be by key to continue after a key");
    }
    Bytes bound = prefix.concat(keys.encode(key));
    return sort.descending() ? range(query).before(bound) : range(query).after(bound);
  }
}
