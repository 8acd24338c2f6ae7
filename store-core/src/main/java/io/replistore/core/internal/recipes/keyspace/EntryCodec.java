package io.replistore.core.internal.recipes.keyspace;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.error.UndecodableException.Part;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.kv.Sort;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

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
      return Objects.requireNonNull(
          keys.decode(whole.slice(prefix.length(), whole.length())), "decoded key");
    } catch (Throwable e) {
      throw new UndecodableException(whole, Part.KEY, ApplicationFailures.caught(e));
    }
  }

  V decodeValue(Bytes whole, Bytes value) {
    try {
      return Objects.requireNonNull(values.decode(value), "decoded value");
    } catch (Throwable e) {
      throw new UndecodableException(whole, Part.VALUE, ApplicationFailures.caught(e));
    }
  }

  Entry<K, V> decode(KeyValue entry) {
    Entry<K, V> decoded = decodeOrKeepFailure(entry);
    if (decoded.failure().isPresent()) {
      throw decoded.failure().get();
    }
    return decoded;
  }

  /** For pages and streams, whose other entries must stay readable. */
  Entry<K, V> decodeOrKeepFailure(KeyValue entry) {
    return new Entry<>(
        orFailure(() -> decodeKey(entry.key())),
        orFailure(() -> decodeValue(entry.key(), entry.value())),
        entry.createRevision(),
        entry.modRevision(),
        entry.version(),
        entry.lease());
  }

  // Entry never returns the failure as a T. A component of its own would appear in the JSON and
  // in the record patterns of every entry.
  @SuppressWarnings("unchecked")
  private static <T> T orFailure(Supplier<T> decoding) {
    try {
      return decoding.get();
    } catch (UndecodableException e) {
      return (T) e;
    }
  }

  /** All keys of the key space. The key that equals the prefix is not one of them. */
  KeyRange all() {
    return KeyRange.prefix(prefix).after(prefix);
  }

  KeyRange range(KeyQuery<K> query) {
    Optional<Bytes> from = query.from().map(this::keyOf);
    Optional<Bytes> before = query.before().map(this::keyOf);
    if (from.isPresent() && before.isPresent() && from.get().compareTo(before.get()) >= 0) {
      throw new InvalidRangeException(from.get(), before.get());
    }
    KeyRange matching =
        query.leadingParts().isEmpty()
            ? all()
            : KeyRange.prefix(prefix.concat(keys.encodeLeading(query.leadingParts())));
    KeyRange range =
        KeyRange.atLeast(
            from.filter(key -> key.compareTo(matching.start()) > 0).orElse(matching.start()));
    Bytes end = matching.endExclusive();
    range = end == null ? range : range.before(end);
    return before.isPresent() ? range.before(before.get()) : range;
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
